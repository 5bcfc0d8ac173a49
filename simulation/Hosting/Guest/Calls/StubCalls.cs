using System.Text;
using SimGraph.Hosting.Guest.Processes;
using SimGraph.Hosting.Model.Calls;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>Observes the HTTP calls that a handler of the tests answers without a connection. The adapter applies their faults.</summary>
internal sealed class StubCalls(CallWatch watch)
{
    private readonly HttpConversation _conversation = new();

    /// <param name="server">The host in the address.</param>
    /// <param name="head">The request line and the headers, as in HTTP/1.1.</param>
    public StubCall Begin(string server, string head)
    {
        if (!watch.Origins.MayOwn || Describe(head, string.Empty) is not { } call
            || watch.Add(call with { Server = server, Effect = null }) is not { } entry)
        {
            return (false, false, false, Task.CompletedTask, static _ => { });
        }

        CallFault? fault = entry.Call.Fault;
        if (fault is not null)
        {
            watch.Report(entry.Call);
        }

        Task released = fault == CallFault.Hold ? HoldAsync(entry.Fault!) : Task.CompletedTask;
        return (fault == CallFault.RequestLost, fault == CallFault.AnswerLost, fault == CallFault.TransientError, released,
            status => entry.Complete(Describe(head, $"HTTP/1.1 {status}\r\n\r\n")));
    }

    private static Task HoldAsync(ArmedFault fault)
    {
        var released = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        fault.Hold(released.SetResult);
        return released.Task;
    }

    private ObservedCall? Describe(string request, string answer) =>
        Caller.Unsimulated(() => _conversation.Describe(Encoding.UTF8.GetBytes(request), Encoding.UTF8.GetBytes(answer)));
}
