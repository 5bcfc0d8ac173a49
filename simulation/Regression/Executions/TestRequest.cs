using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Regression.Executions;

/// <summary>A successful request of the test, with the means to repeat it.</summary>
/// <param name="Observed">What it has done.</param>
/// <param name="Before">The state in which it began.</param>
/// <param name="Send">Sends a message to its host, and gives the calls and the response to an actor.</param>
internal sealed record TestRequest(ObservedRequest Observed, SavedState Before, Action<RequestMessage, Actor> Send)
{
    /// <summary>The search tells tests apart by their names, and there is only one.</summary>
    public const string TestName = "the test";
}
