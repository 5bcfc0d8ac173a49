namespace SimGraph.Hosting.Model.Calls;

/// <summary>A call of the test process to a database or another server.</summary>
/// <param name="Name">The call without its values.</param>
/// <param name="Text">The call with its values.</param>
internal sealed record ObservedCall(string Name, string Text)
{
    public int Owner { get; init; }
}
