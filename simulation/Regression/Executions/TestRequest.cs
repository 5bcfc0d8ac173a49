using SimGraph.Hosting.Contracts;
using SimGraph.Regression.Hosts;
using SimGraph.Regression.Ownership;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Regression.Executions;

/// <summary>A successful request of the test, with the means to repeat it.</summary>
/// <param name="Observed">What it has done.</param>
/// <param name="Before">The state in which it began.</param>
/// <param name="Forwarder">Reaches its host.</param>
internal sealed record TestRequest(ObservedRequest Observed, SavedState Before, RequestForwarder Forwarder)
{
    /// <summary>The search tells tests apart by their names, and there is only one.</summary>
    public const string TestName = "the test";

    /// <summary>Its position in the <see cref="RequestJournal"/>.</summary>
    public int Position { get; init; }

    /// <summary>Whether it has changed a row that the rules compare.</summary>
    public bool HasChanges { get; init; }

    /// <summary>Begins to send a copy or a partner. The actor gets its calls and its response.</summary>
    public void Start(RequestMessage message, RequestActor actor)
    {
        if (Forwarder.Host.Stopping.IsCancellationRequested)
        {
            throw new InconclusiveException("The host has stopped during the trials. If the test has a timeout, make it longer.");
        }

        var copy = new WebMessage(message.Method, message.Url, [.. message.Headers], Convert.FromBase64String(message.Body));
        _ = SendAsync();

        // The scheduler owns this task: it waits for the response.
        async Task SendAsync() => actor.Response =
            await Forwarder.SendAsync(actor, () => Forwarder.Host.Send(copy, static () => { }, CancellationToken.None), isCopy: true);
    }
}
