// Every member applies commands one at a time, so an index on a large graph is built by several commands, and other writes continue in
// between. The index serves no query until it is complete. If the request ends early, the leader completes it: see IndexCompletion.

using SimGraph.Replication;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Graph;

namespace SimGraph.Http.Endpoints;

/// <summary>Applies a command, and builds an index on a large graph in steps.</summary>
internal sealed class SteppedChange(
    ClientPool clients, int? forcedStepSize, WriteAcknowledgement acknowledgement, IProbes probes, CancellationToken cancellation)
{
    private int _steps;

    /// <summary>Applies a command, in steps if it is too large. Returns the refusal if splitting does not help.</summary>
    public async Task<WriteAnswer> ApplyAsync(GraphCommand command)
    {
        try
        {
            if (forcedStepSize is { } size && acknowledgement == WriteAcknowledgement.Quorum && command.Operations is [DefineIndex forced])
            {
                return await BuildAsync(forced, size);
            }

            WriteAnswer answer = await SendAsync(command);
            return (command.Operations, answer.Outcome?.Error) is ([DefineIndex define], GraphError.TooLarge or GraphError.IndexExists)
                ? await BuildAsync(define, GraphLimits.OperationsPerCommandMax) : answer;
        }
        catch (Exception exception) when (_steps > 0 && IsInterruption(exception))
        {
            throw new HttpProblemException(
                503, "unfinished",
                $"the request ended after {_steps} steps of the build, and the cluster completes the index: repeat the request to wait");
        }
    }

    private static bool IsInterruption(Exception exception) =>
        exception is OperationCanceledException || HttpProblemException.From(exception) is { Status: >= 500 };

    private async Task<WriteAnswer> BuildAsync(DefineIndex define, int limit)
    {
        WriteAnswer answer;
        do
        {
            answer = await StepAsync(new BuildIndex(define.Target, define.Key, limit));
            probes.Reachable("http.index.step");
        }
        while (answer.Outcome!.IsApplied && answer.Outcome.Results[0].Kind == OperationResultKind.Element);

        // The leader or another request has taken the last step.
        if (answer.Outcome.Error == GraphError.IndexExists && _steps > 0)
        {
            return WriteAnswer.Applied(GraphOutcome.Applied([OperationResult.None]).At(answer.Index));
        }

        if (answer.Outcome.Error != GraphError.TooLarge)
        {
            return answer;
        }

        // Remove the partial index, since it can never be completed.
        await SendAsync(new GraphCommand(new DropIndex(define.Target, define.Key)));
        throw new HttpProblemException(
            422,
            "too-large",
            $"cannot create an index on '{define.Key}': an element has a value of more than {GraphLimits.IndexedValueBytesMax} bytes "
                + "there, "
            + $"or the graph has {GraphLimits.IndexesMax} indexes already");
    }

    private async Task<WriteAnswer> StepAsync(BuildIndex step)
    {
        WriteAnswer answer = await SendAsync(new GraphCommand(step));
        Invariant.Check(answer.Outcome is not null, "a client waits for the outcome of a step, whatever the acknowledgement");
        _steps += answer.Outcome.IsApplied ? 1 : 0;
        return answer;
    }

    private Task<WriteAnswer> SendAsync(GraphCommand command) =>
        clients.UseAsync(client => client.WriteAsync(command, acknowledgement, cancellation), cancellation);
}
