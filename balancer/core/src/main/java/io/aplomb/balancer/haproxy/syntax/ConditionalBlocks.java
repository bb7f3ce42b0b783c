package io.aplomb.balancer.haproxy.syntax;

import io.aplomb.base.SourcePosition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Stack of the {@code .if} blocks around the current line, which determines whether the line is
 * active.
 */
final class ConditionalBlocks {

    /** Nesting limit, so that hostile input cannot exhaust memory. */
    static final int MAX_NESTED = 100;

    private enum State {
        /** The current branch is active. */
        TAKEN,
        /** No branch has been taken yet. */
        WAITING,
        /** An earlier branch was taken, or the whole block is inside an inactive branch. */
        OVER
    }

    private static final class Block {
        private final SourcePosition start;
        private State state;
        private boolean elseSeen;

        private Block(SourcePosition start, State state) {
            this.start = start;
            this.state = state;
        }
    }

    private final Deque<Block> blocks = new ArrayDeque<>();

    /** Returns whether the current line is active. */
    boolean active() {
        return blocks.isEmpty() || blocks.peek().state == State.TAKEN;
    }

    /** Returns whether the condition of an {@code .elif} at this point needs evaluating. */
    boolean elifMatters() {
        return !blocks.isEmpty() && blocks.peek().state == State.WAITING;
    }

    /** Opens a block. Returns false if the nesting limit is exceeded. */
    boolean open(SourcePosition start, boolean condition) {
        State state = !active() ? State.OVER : condition ? State.TAKEN : State.WAITING;
        blocks.push(new Block(start, state));
        return blocks.size() <= MAX_NESTED;
    }

    /** Handles {@code .elif}. Returns an error message if it is misplaced. */
    Optional<String> elseIf(boolean condition) {
        if (blocks.isEmpty()) {
            return Optional.of("lone '.elif' with no matching '.if'");
        }
        Block block = blocks.element();
        if (block.elseSeen) {
            return Optional.of("'.elif' after '.else' is not permitted");
        }
        advance(block, condition);
        return Optional.empty();
    }

    /** Handles {@code .else}. Returns an error message if it is misplaced. */
    Optional<String> otherwise() {
        if (blocks.isEmpty()) {
            return Optional.of("lone '.else' with no matching '.if'");
        }
        Block block = blocks.element();
        if (block.elseSeen) {
            return Optional.of("'.else' after '.else' is not permitted");
        }
        block.elseSeen = true;
        advance(block, true);
        return Optional.empty();
    }

    private static void advance(Block block, boolean condition) {
        if (block.state == State.TAKEN) {
            block.state = State.OVER;
        } else if (block.state == State.WAITING && condition) {
            block.state = State.TAKEN;
        }
    }

    /** Handles {@code .endif}. Returns an error message if no block is open. */
    Optional<String> close() {
        if (blocks.isEmpty()) {
            return Optional.of("lone '.endif' with no matching '.if'");
        }
        blocks.pop();
        return Optional.empty();
    }

    /** Returns the start of the innermost open block. */
    Optional<SourcePosition> unclosed() {
        return Optional.ofNullable(blocks.peek()).map(block -> block.start);
    }
}
