namespace SimGraph.Tests.Interception.Conformance;

/// <summary>One call of a <see cref="WaitSequence"/>.</summary>
internal sealed record WaitCall(string Name, Func<object?> Call)
{
    /// <summary>How many threads may be blocked when it begins. With more, they would race for what it releases.</summary>
    public int BlockedMax { get; init; } = int.MaxValue;

    /// <summary>Whether it ends by its time limit, so that the sequence waits for that.</summary>
    public bool IsShort { get; init; }

    /// <summary>Whether it blocks without any object. Other calls also sleep for a moment while they spin.</summary>
    public bool IsSleep { get; init; }

    public static WaitCall Of<T>(string name, Func<T> call) => new(name, () => call());

    public static WaitCall Of(string name, Action call) => new(name, () =>
    {
        call();
        return "ok";
    });
}
