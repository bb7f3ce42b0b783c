"""answer.py COMMAND [QUESTION ANSWER]...: runs a shell command on a terminal, and answers it as a person would.

An answer is typed when the last line begins with its question, and ends with a colon. Any other question ends the command after ten minutes.
"""
import os, pty, signal, sys, time

answers = dict(zip(sys.argv[2::2], sys.argv[3::2]))
child, terminal = pty.fork()
if child == 0:
    os.execlp("sh", "sh", "-c", sys.argv[1])
signal.alarm(600)
line = ""
try:
    while text := os.read(terminal, 4096).decode(errors="replace"):
        print(text.replace("\r", ""), end="", flush=True)
        line = (line + text).split("\n")[-1]
        for question in [each for each in answers if line.startswith(each) and line.endswith(": ")]:
            time.sleep(0.3)  # for a secret, the command turns the echo off first
            os.write(terminal, (answers.pop(question) + "\n").encode())
except OSError:
    pass  # the command has closed the terminal
sys.exit(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
