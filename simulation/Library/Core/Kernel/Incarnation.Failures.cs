using System.ComponentModel;
using System.Threading.Channels;
using SimGraph.Runtime;

namespace SimGraph.Simulation.Kernel;

/// <content>The failures of a process that a fault has made acceptable.</content>
public sealed partial class Incarnation
{
    /// <summary>Whether it has had an error on which a correct program may give up.</summary>
    internal bool MayFail { get; set; }

    /// <summary>Is asked when an exception or an exit code ends a built program. Returns whether the program will be restarted.</summary>
    internal Func<Exception, bool>? GivesUp { get; set; }

    /// <summary>Whether it runs a built program, and not a function.</summary>
    internal bool IsBuilt => GivesUp is not null;

    /// <summary>How it has ended; null while it is alive.</summary>
    internal ProcessExit? Exit { get; private set; }

    /// <summary>As for a task in a scope, cancellation after a stop request counts as a clean end of the program.</summary>
    internal bool IsCleanEnd(Exception? failure) =>
        failure is null || (failure is OperationCanceledException && StopRequest.IsCancellationRequested);

    /// <summary>Whether a fault explains the exception. None explains a failed assertion, or a mistake such as a null reference.</summary>
    internal bool IsExcused(Exception exception) =>
        (MayFail && !IsDefect(exception) && !IsMisuse(exception.GetBaseException())) || Services.HasFailedInStop(exception);

    // .NET itself has rejected a call, as when an error handler releases a semaphore twice. A store that has closed itself after an
    // error rightly refuses further calls. A store's own exception seems to come from .NET if it was put into a task.
    private static bool IsMisuse(Exception cause) => cause.TargetSite is { } thrower && DotNetCode.Includes(thrower.Module.Assembly)
        && DotNetCode.Includes(cause.GetType().Assembly)
        && cause is not (IOException or UnauthorizedAccessException or OperationCanceledException or TimeoutException
            or ObjectDisposedException or ChannelClosedException or Win32Exception);

    internal static bool IsDefect(Exception? exception) => exception switch
    {
        null => false,
        AggregateException all => all.InnerExceptions.Any(IsDefect),
        _ => exception is InvariantViolationException || Assertions.IsFailure(exception)
            || UncaughtMistakes.MistakeIn(exception) is not null || IsDefect(exception.InnerException),
    };
}
