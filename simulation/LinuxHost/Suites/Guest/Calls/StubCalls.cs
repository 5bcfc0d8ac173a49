using System.Text;
using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Rules.Calls;

namespace SimGraph.Hosting.Suites.Guest.Calls;

/// <summary>Observes the HTTP calls that a handler of the tests answers without a connection.</summary>
internal sealed class StubCalls(CallWatch watch)
{
    private const int Unavailable = 503;

    private readonly HttpConversation _conversation = new();

    /// <param name="server">The host in the address.</param>
    /// <param name="request">The request in HTTP/1.1; null if it has a later version.</param>
    public StubCall Begin(string server, byte[]? request)
    {
        if (request is null)
        {
            watch.AddGap(watch.Origins.LikelyOwner, Caller.Unsimulated(() => CallGaps.Http2(server)));
        }

        if (request is null || !watch.Origins.MayOwn || Describe(request, string.Empty) is not { } call
            || watch.Add(call with { Server = server, Effect = null }) is not { } entry)
        {
            return new StubCall(Task.FromResult<int?>(null), static (_, _) => Task.CompletedTask);
        }

        if (entry.Fault is not null)
        {
            watch.Client.Report(entry);
        }

        return new StubCall(TransmitAsync(entry, CallPart.Request), AnswerAsync);

        Task AnswerAsync(int status, string body)
        {
            entry.Complete(Describe(request, $"HTTP/1.1 {status}\r\n\r\n{body}"));
            return TransmitAsync(entry, CallPart.Answer);
        }
    }

    private Task<int?> TransmitAsync(RunningCall call, CallPart part) => call.ActionOn(part) switch
    {
        CallAction.Lose => Task.FromException<int?>(new IOException("Unable to read data from the transport connection.")),
        CallAction.Refuse => Task.FromResult<int?>(Unavailable),
        CallAction.Hold => HoldAsync(call),
        _ => Task.FromResult<int?>(null),
    };

    private Task<int?> HoldAsync(RunningCall call)
    {
        var released = new TaskCompletionSource<int?>(TaskCreationOptions.RunContinuationsAsynchronously);
        call.Hold(() =>
        {
            if (call.Host is { Ended: not null })
            {
                return;
            }

            // The continuation must go to the thread pool of the process.
            if (Caller.Process is not null)
            {
                released.SetResult(null);
            }
            else if (watch.Process.IsAlive)
            {
                Caller.Threads.RunAs(watch.Process, () => released.SetResult(null));
            }
        });
        return released.Task;
    }

    private ObservedCall? Describe(byte[] request, string answer) =>
        Caller.Unsimulated(() => _conversation.Describe(request, Encoding.UTF8.GetBytes(answer)));
}
