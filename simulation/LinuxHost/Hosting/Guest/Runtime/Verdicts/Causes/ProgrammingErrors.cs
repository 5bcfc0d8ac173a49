using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts.Causes;

/// <summary>Recognizes the exceptions that are mistakes of the program, even if a fault has led it there.</summary>
internal static class ProgrammingErrors
{
    private const int ErrnoMax = 4095;

    public static bool AreIn(Exception exception) =>
        Misuse.Flatten(exception).Any(static one => Misuse.Is(one) || IsRejectedStatement(one));

    /// <summary>Whether the exception reports what a healthy file system answers. A disk fault causes only EIO and ENOSPC.</summary>
    public static bool IsAnswerOfFileSystem(Exception exception) => exception is FileNotFoundException or DirectoryNotFoundException
        or PathTooLongException or IOException { HResult: > 0 and <= ErrnoMax and not (ErrorNumber.InputOutput or ErrorNumber.NoSpace) };

    /// <summary>Whether a database has aborted a transaction because of another.</summary>
    public static bool IsConflict(Exception exception) => SqlClassOf(exception) == "40";

    // With these classes, the SQL standard blames the statement: its data, a constraint, a conflict of transactions, or its syntax.
    public static bool IsRejectedStatement(Exception exception) => SqlClassOf(exception) is "22" or "23" or "40" or "42";

    private static string? SqlClassOf(Exception exception) => Members.Is(exception, "System.Data.Common.DbException")
        && Members.Read(exception, "SqlState") is string { Length: > 2 } state ? state[..2] : null;
}
