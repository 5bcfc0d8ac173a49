// Every member applies commands one at a time, so the size of a command is bounded. A larger change is split here into several ordinary
// commands, and concurrent readers see the intermediate states. If the request ends early, the completed steps remain, and repeating the
// request resumes from there.

using SimGraph.Replication;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Graph;

namespace SimGraph.Http.Endpoints;

/// <summary>Deletes nodes with many edges, and fills indexes on large graphs.</summary>
internal sealed class SteppedChange(
    ClientPool clients, int? forcedStepSize, WriteAcknowledgement acknowledgement, IProbes probes, CancellationToken cancellation)
{
    private int _steps;

    /// <summary>Applies a command, in steps if it is too large. Returns the refusal if splitting does not help.</summary>
    public async Task<WriteAnswer> ApplyAsync(GraphCommand command)
    {
        try
        {
            if (forcedStepSize is { } size && acknowledgement == WriteAcknowledgement.Quorum
                && command.Operations is [var only and (DeleteNode or DefineIndex)])
            {
                return await (only is DeleteNode node ? DeleteAsync(node, size) : BuildAsync((DefineIndex)only, size));
            }

            WriteAnswer answer = await SendAsync(command);
            return (command.Operations, answer.Outcome?.Error) switch
            {
                ([DeleteNode delete], GraphError.TooLarge) => await DeleteAsync(delete, GraphLimits.NeighboursPerAnswerMax),
                ([DefineIndex define], GraphError.TooLarge or GraphError.IndexExists) =>
                    await BuildAsync(define, GraphLimits.OperationsPerCommandMax),
                _ => answer,
            };
        }
        catch (Exception exception) when (_steps > 0 && IsInterruption(exception))
        {
            throw new HttpProblemException(
                503, "unfinished",
                $"this change takes several steps, and was interrupted after {_steps} of them: repeat the request to continue");
        }
    }

    private static bool IsInterruption(Exception exception) =>
        exception is OperationCanceledException || HttpProblemException.From(exception) is { Status: >= 500 };

    private async Task<WriteAnswer> DeleteAsync(DeleteNode delete, int limit)
    {
        ElementId node = delete.Node.Resolve(logIndex: 0);
        WriteAnswer answer;
        do
        {
            bool more = true;
            while (more && await AskAsync(new Neighbours(node, Limit: limit)) is NeighboursAnswer { Neighbours.Length: > 0 } edges)
            {
                // Edges with large properties need smaller steps. If another client deletes an edge concurrently, the remaining edges are
                // queried again.
                WriteAnswer step = await WriteAsync([.. edges.Neighbours.Select(static edge => new DeleteEdge(edge.Edge))]);
                limit = step.Outcome!.Error == GraphError.TooLarge ? Math.Max(1, limit / 2) : limit;
                more = edges.More || !step.Outcome.IsApplied;
                probes.Reachable("http.delete.step");
            }

            answer = await WriteAsync(delete);
        }
        while (answer.Outcome!.Error == GraphError.TooLarge);

        return answer;
    }

    private async Task<WriteAnswer> BuildAsync(DefineIndex define, int limit)
    {
        WriteAnswer answer;
        do
        {
            answer = await WriteAsync(new BuildIndex(define.Target, define.Key, limit));
            probes.Reachable("http.index.step");
        }
        while (answer.Outcome!.IsApplied && answer.Outcome.Results[0].Kind == OperationResultKind.Element);

        if (answer.Outcome.Error != GraphError.TooLarge)
        {
            return answer;
        }

        // Remove the partial index, since it can never be completed.
        await WriteAsync(new DropIndex(define.Target, define.Key));
        throw new HttpProblemException(
            422,
            "too-large",
            $"cannot create an index on '{define.Key}': an element has a value of more than {GraphLimits.IndexedValueBytesMax} bytes "
                + "there, "
            + $"or the graph has {GraphLimits.IndexesMax} indexes already");
    }

    private async Task<WriteAnswer> WriteAsync(params GraphOperation[] operations)
    {
        WriteAnswer answer = await SendAsync(new GraphCommand(operations));
        Invariant.Check(answer.Outcome is not null, "each step uses the same acknowledgement as the first command");
        _steps += answer.Outcome.IsApplied ? 1 : 0;
        return answer;
    }

    private Task<WriteAnswer> SendAsync(GraphCommand command) =>
        clients.UseAsync(client => client.WriteAsync(command, acknowledgement, cancellation), cancellation);

    private Task<GraphAnswer> AskAsync(GraphQuery query) =>
        clients.UseAsync(client => client.ReadAsync(query, cancellation), cancellation);
}
