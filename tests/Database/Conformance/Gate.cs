namespace SimGraph.Tests.Conformance;

/// <summary>A one-shot signal that lets tests synchronize without sleeping.</summary>
internal sealed class Gate
{
    private readonly TaskCompletionSource _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);

    internal Task Opened => _opened.Task;

    internal void Open() => _opened.TrySetResult();
}
