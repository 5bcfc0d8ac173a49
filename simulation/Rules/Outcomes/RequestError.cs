using SimGraph.Simulation.Trace;

namespace SimGraph.Rules.Outcomes;

/// <summary>An exception of the application.</summary>
/// <param name="Types">The full names of its type and of the types of its inner exceptions, outermost first.</param>
/// <param name="Signature">Its type and the user's innermost method.</param>
/// <param name="Text">Its type, its message and the user's frames.</param>
internal sealed record RequestError(IReadOnlyList<string> Types, string Signature, string Text)
{
    /// <summary>Whether it is a programming error, such as a null reference, and no report of the failed call.</summary>
    public bool IsUnrelated { get; init; }

    /// <summary>The user's methods that it has left, innermost first.</summary>
    public IReadOnlyList<SourceFrame> Frames { get; init; } = [];

    /// <summary>Whether a library reports that one of its objects is in use or disposed.</summary>
    public bool IsInvalidUse { get; init; }

    /// <summary>Whether it is an <see cref="ObjectDisposedException"/>.</summary>
    public bool IsOfDisposedObject { get; init; }

    /// <summary>Whether an object that only signals has thrown it, such as a token source, a timer or a semaphore.</summary>
    public bool IsOfSignal { get; init; }

    /// <summary>Whether the last method that it has reached catches its type, and not just any exception.</summary>
    public bool IsCaughtByType { get; init; }
}
