package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.Rule;
import io.aplomb.balancer.model.SiteAction;
import io.aplomb.balancer.routing.files.Lookups;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of a request under nginx.conf that concerns error pages, internal redirects and files.
 * Confined to one event loop.
 */
public final class SiteState {
    /** nginx's limit on the internal redirects of a request. */
    private static final int MAX_REDIRECTS = 10;

    private final SiteAction.Start start;
    private final List<Rule<HttpAction>> rules;
    private final int startIndex;
    private final Lookups files = new Lookups();
    private final List<Map.Entry<String, String>> fields = new ArrayList<>();
    private SiteAction.UseErrorPages pages = SiteAction.UseErrorPages.NONE;
    private SiteAction.@Nullable Pass pass;
    private @Nullable HttpHead unedited;
    private @Nullable Supplier<?> outcome;
    private @Nullable Runnable onClose;
    private int redirects;
    private int sentStatus;
    private boolean inErrorPage;
    private boolean restarting;
    private boolean subrequest;
    private boolean bodyDropped;
    private boolean bodyLost;

    /** Creates the state for a request whose {@link SiteAction.Start} is at this index. */
    public SiteState(SiteAction.Start start, List<Rule<HttpAction>> rules, int startIndex) {
        this.start = start;
        this.rules = rules;
        this.startIndex = startIndex;
    }

    /** Returns the state for a subrequest of this request. */
    public SiteState ofSubrequest() {
        SiteState state = new SiteState(start, rules, startIndex);
        state.subrequest = true;
        return state;
    }

    public boolean isSubrequest() {
        return subrequest;
    }

    public Lookups files() {
        return files;
    }

    // ---- internal redirects

    /** Counts an internal redirect. Returns false if there have been too many. */
    public boolean countRedirect() {
        return ++redirects <= MAX_REDIRECTS;
    }

    /** Undoes what the current location did to the request, and makes the rules start again. */
    public void leaveLocation(Stream stream) {
        start.locationVariables().forEach(stream.variables()::unset);
        pages = SiteAction.UseErrorPages.NONE;
        if (unedited != null) {
            stream.requestBuffer().copyFrom(unedited);
            unedited = null;
        }
        pass = null;
        restarting = true;
        stream.ruleState().waitAt(rules, startIndex);
    }

    /** Returns whether {@link #leaveLocation} was called since the last call. */
    public boolean takeRestart() {
        boolean pending = restarting;
        restarting = false;
        return pending;
    }

    public int startIndex() {
        return startIndex;
    }

    // ---- errors

    public void use(SiteAction.UseErrorPages locationPages) {
        pages = locationPages;
    }

    /** Returns whether the location has an {@code error_page} for a status. */
    public boolean hasPage(int status) {
        return pages.byStatus().containsKey(status);
    }

    /** Returns the page for an error, or null. Without recursion, a request gets only one. */
    public SiteAction.@Nullable ErrorPage takePage(int status) {
        SiteAction.ErrorPage page =
                inErrorPage || redirects > MAX_REDIRECTS ? null : pages.byStatus().get(status);
        inErrorPage |= page != null && !pages.recursive();
        sentStatus = page == null ? 0 : page.sentStatus();
        return page;
    }

    /** Returns the status that an error page imposes on the response, or else the given one. */
    public int statusOr(int own) {
        return sentStatus == 0 ? own : sentStatus;
    }

    /** Returns the fields that the response gets wherever it comes from. The caller may add. */
    public List<Map.Entry<String, String>> fields() {
        return fields;
    }

    // ---- servers

    /** Records that the request goes to servers, and keeps a copy of it for a later redirect. */
    public void passing(SiteAction.Pass action, HttpHead request) {
        pass = action;
        unedited = request.copy();
        files.forget();
    }

    /** Returns the action that sent the request to servers, or null. */
    public SiteAction.@Nullable Pass pass() {
        return pass;
    }

    /** Removes the body from the request. */
    public void dropBody(HttpHead request) {
        bodyDropped = true;
        Framing.declareNone(request);
        request.remove(FieldName.EXPECT);
    }

    public boolean isBodyDropped() {
        return bodyDropped;
    }

    /** Records that the body went to a server and cannot be sent again. */
    public void loseBody() {
        bodyLost = true;
    }

    public boolean isBodyLost() {
        return bodyLost;
    }

    // ---- waiting

    /** Sets the last step of an action that has waited. */
    public void resumeWith(Supplier<?> step) {
        outcome = step;
    }

    /** Returns the step from {@link #resumeWith} once, or null. */
    public @Nullable Supplier<?> takeStep() {
        Supplier<?> step = outcome;
        outcome = null;
        return step;
    }

    /** Sets the task that cancels a subrequest. */
    public void onClose(@Nullable Runnable task) {
        onClose = task;
    }

    void close() {
        files.close();
        if (onClose != null) {
            onClose.run();
        }
    }
}
