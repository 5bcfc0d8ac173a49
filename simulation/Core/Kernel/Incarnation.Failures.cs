using SimGraph.Runtime;

namespace SimGraph.Simulation.Kernel;

/// <content>The failures of a process that a fault has made acceptable.</content>
public sealed partial class Incarnation
{
    /// <summary>Whether it has had an error on which a correct program may give up.</summary>
    internal bool MayFail { get; set; }

    /// <summary>How it has ended; null while it is alive.</summary>
    internal ProcessExit? Exit { get; private set; }

    /// <summary>Whether a fault explains the exception. None explains a failed assertion, or a mistake such as a null reference.</summary>
    internal bool IsExcused(Exception exception) => MayFail && !IsDefect(exception);

    internal static bool IsDefect(Exception? exception) => exception switch
    {
        null => false,
        AggregateException all => all.InnerExceptions.Any(IsDefect),
        _ => exception is InvariantViolationException || Assertions.IsFailure(exception)
            || UncaughtMistakes.MistakeIn(exception) is not null || IsDefect(exception.InnerException),
    };
}
