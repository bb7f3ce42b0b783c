package io.aplomb.doctor.hostconfig;

/** The messages of {@code aplomb system}, in English and French. */
enum SystemMessage {
    NOTHING_TO_CHANGE("Nothing to change.", "Rien à changer."),
    DONE(
            "Applied, now and for the next boot. To undo: aplomb system undo",
            "Fait, pour maintenant et pour le prochain démarrage. Pour revenir en arrière :"
                    + " aplomb system undo"),
    NOTHING_TO_UNDO("There is nothing to undo.", "Il n'y a rien à annuler."),
    UNDONE("Undone.", "Annulé."),
    KEPT(
            "Left as it is, because it has been changed since: ",
            "Laissé tel quel, car quelqu'un l'a changé depuis : "),
    BY_HAND("# by hand: ", "# à la main : "),
    ADDRESS(
            "# by hand: the cluster reaches this machine by an address that no interface has: ",
            "# à la main : le cluster joint cette machine par une adresse qu'aucune interface n'a : "),
    QUESTION("Change this? [y/N] ", "Faire ces changements ? [o/N] "),
    LEFT("Nothing was changed.", "Rien n'a été changé.");

    private final String english;
    private final String french;

    SystemMessage(String english, String french) {
        this.english = english;
        this.french = french;
    }

    String in(boolean inFrench) {
        return inFrench ? french : english;
    }
}
