using System.Diagnostics;
using System.Runtime.ExceptionServices;

namespace SimGraph.Simulation.Kernel.Exceptions;

/// <summary>Recognizes the exceptions with which the runtime reports a mistake of the program, such as a null reference.</summary>
internal static class Misuse
{
    /// <summary>Returns an exception and all its inner exceptions.</summary>
    public static IEnumerable<Exception> Flatten(Exception exception) => exception switch
    {
        AggregateException several => several.InnerExceptions.SelectMany(Flatten).Prepend(exception),
        { InnerException: { } inner } => Flatten(inner).Prepend(exception),
        _ => [exception],
    };

    public static bool Is(Exception exception) => exception is NullReferenceException or InvalidCastException
        or IndexOutOfRangeException or ArgumentException or KeyNotFoundException or ArithmeticException or FormatException
        or ArrayTypeMismatchException or NotImplementedException or NotSupportedException or UnreachableException or MemberAccessException
        or TypeLoadException or SynchronizationLockException or LockRecursionException or SemaphoreFullException
        || (exception.GetType() == typeof(InvalidOperationException)
            && ThrowerOf(exception) is { } thrower && HasNoConnection(thrower));

    /// <summary>Returns the class that has first thrown an exception; null if its creator has only put it into a task.</summary>
    public static Type? ThrowerOf(Exception exception) =>
        exception.TargetSite?.DeclaringType is var type && type != typeof(ExceptionDispatchInfo) ? type : null;

    /// <summary>See <c>RequestError.IsUnrelated</c>.</summary>
    /// <param name="exception">The exception that has failed a request.</param>
    /// <param name="all">All exceptions of its execution.</param>
    public static bool IsUnrelated(Exception exception, IEnumerable<Exception> all)
    {
        Exception cause = exception.GetBaseException();
        return Is(cause) && !all.Any(IsQuotedFailure);

        // As in `catch (Exception e) { throw new ArgumentException(e.Message); }`, which reports the failure with an unfitting type.
        bool IsQuotedFailure(Exception earlier) => !Is(earlier.GetBaseException())
            && earlier.Message is [_, ..] message && cause.Message.Contains(message, StringComparison.Ordinal);
    }

    // A fault can put a socket or a pipe into a state that rejects calls, but not a collection, or a request that was already sent.
    private static bool HasNoConnection(Type type) => type.FullName == "System.Net.Http.HttpClient"
        || type.Assembly.GetName().Name is "System.Linq" or "System.Collections" or "System.Private.CoreLib";
}
