// A command is applied by every member while nothing else is, so its size is bounded. What one command cannot do is done here by several,
// each an ordinary one: whoever reads meanwhile sees how far it is. When the request ends early, what was done stays, and the same request
// goes on from there.

using SimGraph.Replication;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Storage.Graph;

namespace SimGraph.Http.Endpoints;

/// <summary>Deletes nodes with many edges, and fills indexes on large graphs.</summary>
internal sealed class SteppedChange(
    ClientPool clients, int? forcedStepSize, WriteAcknowledgement acknowledgement, CancellationToken cancellation)
{
    private int _steps;

    /// <summary>Applies a command, in steps if it is too large for one. Returns its refusal when steps do not help.</summary>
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
                $"this change takes several steps, and was interrupted after {_steps} of them: send the same request again to go on");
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
                // Edges with large properties need smaller steps. When another client deletes one meanwhile, the rest is asked for again.
                WriteAnswer step = await WriteAsync([.. edges.Neighbours.Select(static edge => new DeleteEdge(edge.Edge))]);
                limit = step.Outcome!.Error == GraphError.TooLarge ? Math.Max(1, limit / 2) : limit;
                more = edges.More || !step.Outcome.IsApplied;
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
        }
        while (answer.Outcome!.IsApplied && answer.Outcome.Results[0].Kind == OperationResultKind.Element);

        if (answer.Outcome.Error != GraphError.TooLarge)
        {
            return answer;
        }

        // Nothing is left of an index that cannot be.
        await WriteAsync(new DropIndex(define.Target, define.Key));
        throw new HttpProblemException(
            422,
            "too-large",
            $"there can be no index on '{define.Key}': an element has a value of more than {GraphLimits.IndexedValueBytesMax} bytes "
                + "there, "
            + $"or the graph has {GraphLimits.IndexesMax} indexes already");
    }

    private async Task<WriteAnswer> WriteAsync(params GraphOperation[] operations)
    {
        WriteAnswer answer = await SendAsync(new GraphCommand(operations));
        Invariant.Check(answer.Outcome is not null, "each step is waited for as the first command was");
        _steps += answer.Outcome.IsApplied ? 1 : 0;
        return answer;
    }

    private Task<WriteAnswer> SendAsync(GraphCommand command) =>
        clients.UseAsync(client => client.WriteAsync(command, acknowledgement, cancellation), cancellation);

    private Task<GraphAnswer> AskAsync(GraphQuery query) =>
        clients.UseAsync(client => client.ReadAsync(query, cancellation), cancellation);
}
