using SimGraph.Replication.Client;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>A client that records the outcome of each write, and reads each acknowledged one back.</summary>
internal sealed class ClusterWriter(GraphClient client, ClusterHistory history)
{
    internal Task StopAsync() => client.StopAsync();

    /// <summary>Ends early if the client is stopped.</summary>
    internal async Task WriteAndReadAsync(int writes)
    {
        for (int write = 0; write < writes && await WriteAsync() is { } created; write++)
        {
            try
            {
                GraphAnswer answer = await client.ReadAsync(new GetNode(created), CancellationToken.None);
                Assert.True(answer is NodeAnswer { Node: not null }, $"a read misses an acknowledged write: {answer}");
            }
            catch (ObjectDisposedException)
            {
                return;
            }
        }
    }

    /// <summary>Returns the created graph node, or null if the write is not acknowledged.</summary>
    internal async Task<ElementId?> WriteAsync()
    {
        string label = history.BeginWrite();
        try
        {
            var command = new GraphCommand(new CreateNode(LabelSet.Of(label), PropertyMap.Empty));
            GraphOutcome outcome = await client.WriteAsync(command, CancellationToken.None);
            ElementId created = outcome.Results[0].Element;
            history.Acknowledged(label, created);
            return created;
        }
        catch (OutcomeUnknownException)
        {
            history.OutcomeUnknown();
        }
        catch (ObjectDisposedException)
        {
            history.Refused(label);
        }

        return null;
    }
}
