using SimGraph.Hosting.Model.Requests;

namespace SimGraph.Hosting.Guest.Requests;

/// <summary>Sends copies of a request at the same time. It blocks the calling thread.</summary>
internal sealed class SimultaneousCopies(RequestRun run, Func<int, Task<WebAnswer>> send)
{
    public void Execute()
    {
        Task first = send(CallOwners.Request), second = send(CallOwners.Other);
        run.Wait(() => first.IsCompleted && second.IsCompleted, TimeSpan.FromSeconds(RequestOutcome.PatienceSeconds));
    }
}
