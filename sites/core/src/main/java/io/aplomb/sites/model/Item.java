package io.aplomb.sites.model;

import io.aplomb.base.text.PartNames;
import java.util.Locale;

/** Something that follows the ticket. It has the same name at both sites. Immutable. */
public record Item(Kind kind, String name) {

    /** The kind of an item. */
    public enum Kind {
        /** A replica set. */
        DATABASE,
        /** A mirror. */
        DIRECTORY,
        /** A configuration file that the cluster keeps. */
        FILE,
        /** A secret of the cluster. */
        SECRET,
        /** A cluster resource that runs only at the active site. */
        RESOURCE;

        /** Returns the name that users write. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns whether the application writes to it, so that a takeover needs a copy of it. */
    public boolean isData() {
        return kind == Kind.DATABASE || kind == Kind.DIRECTORY;
    }

    /** Returns the kind and the name, as users write them. */
    public String label() {
        return kind.label() + " " + name;
    }

    /** Returns the item's name for a sentence. */
    public String description() {
        return PartNames.of(kind.label(), name);
    }
}
