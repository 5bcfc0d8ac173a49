using SimGraph.Runtime;

namespace SimGraph.Simulation.Kernel.Exceptions;

/// <summary>Recognizes the exceptions that are mistakes of the program, even if a fault has led it there.</summary>
internal static class ProgrammingErrors
{
    public static bool AreIn(Exception exception) =>
        Misuse.Flatten(exception).Any(static one => Misuse.Is(one) || IsRejectedStatement(one));

    /// <summary>Whether the exception or an inner one is a failed assertion or a broken invariant.</summary>
    public static bool HasFailedCheck(Exception exception) =>
        Misuse.Flatten(exception).Any(static one => one is InvariantViolationException || Assertions.IsFailure(one));

    /// <summary>Whether a database has aborted a transaction because of another.</summary>
    public static bool IsConflict(Exception exception) => SqlClassOf(exception) == "40";

    // With these classes of SQLSTATE, the SQL standard blames the statement: its data, a constraint, a conflict, or its syntax.
    // PostgreSQL also uses them when it ends a whole session, for example after an error of its disk.
    public static bool IsRejectedStatement(Exception exception) => SqlClassOf(exception) is "22" or "23" or "40" or "42"
        && RuntimeMembers.ReadProperty(exception, "InvariantSeverity") is not "FATAL";

    private static string? SqlClassOf(Exception exception) =>
        RuntimeMembers.ReadProperty(exception, "SqlState") is string { Length: > 2 } state ? state[..2] : null;
}
