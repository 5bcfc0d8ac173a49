using SimGraph.Properties.Linearizability.Models;
using SimGraph.Properties.Tracing;
using SimGraph.Replication;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability.Models;
using SimGraph.Simulation.Trace;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Workloads.Clients;

internal sealed partial class RecordingClient
{
    /// <param name="command">The command to send.</param>
    /// <param name="action">Its entry in the history; null for setup commands.</param>
    /// <param name="stop">Abandons the write.</param>
    private async Task<WriteResult> WriteAsync(GraphCommand command, GraphAction? action, CancellationToken stop)
    {
        int operation = action is null ? -1 : history.Clients.Call(number + 1, action);
        WriteResult result = await WriteAsync(command, NextAcknowledgement(action), stop);
        if (action is null)
        {
            return result;
        }

        history.Clients.Sent(operation, _client!.LastWrite.Session, _client.LastWrite.Request);
        if (result.Outcome is { } outcome)
        {
            history.Clients.Return(
                operation, action.Kind == GraphActionKind.Add ? action.Answered(outcome.Results[0].Value) : action.Done());
        }
        else if (result.IsCertainlyNotApplied)
        {
            history.Clients.NotApplied(operation);
        }
        else
        {
            history.Clients.GaveUp(operation);
        }

        return result;
    }

    /// <summary>Null selects the overload without a level. Setup commands use a quorum, because the workload depends on them.</summary>
    private WriteAcknowledgement? NextAcknowledgement(GraphAction? action)
    {
        if (plan.Acknowledgements is not { } levels)
        {
            return null;
        }

        if (Restrictions.OutcomeNeeded.AppliesIf(action is null, world))
        {
            return WriteAcknowledgement.Quorum;
        }

        // Both that overload and ClusterDefault use the default of the nodes.
        int drawn = _acknowledgements!.Next(100);
        WriteAcknowledgement level = levels.Of(drawn) == WriteAcknowledgement.ClusterDefault ? levels.Default : levels.Of(drawn);
        return Restrictions.AcknowledgeAll.AppliesIf(level == WriteAcknowledgement.All && (AvoidsAll || world.Hold.IsActive), world)
            ? WriteAcknowledgement.Quorum
            : drawn < levels.DefaultPercent / 2 ? null : levels.Of(drawn);
    }

    /// <summary>Returns null if the write was only accepted.</summary>
    private async Task<GraphOutcome?> SendAsync(
        GraphCommand command, WriteAcknowledgement? acknowledgement, CancellationToken cancellationToken)
    {
        WriteAcknowledgement byDefault = plan.Acknowledgements?.Default ?? WriteAcknowledgement.Quorum;
        if (acknowledgement is not { } wanted)
        {
            GraphOutcome outcome = await _client!.WriteAsync(command, cancellationToken);
            history.Accepted.Answered(_client.LastWrite, byDefault, acceptedAt: null);
            return outcome;
        }

        TimeSpan calledAt = world.Now;
        WriteAnswer answer = await _client!.WriteAsync(command, wanted, cancellationToken);
        history.Accepted.Answered(_client.LastWrite, wanted == WriteAcknowledgement.ClusterDefault ? byDefault : wanted, answer.AcceptedAt);
        if (!answer.IsReplicated)
        {
            history.Accepted.CheckSession(_client.LastWrite, answer.AcceptedAt!.Value, calledAt);
        }

        return answer.Outcome;
    }

    private async Task<WriteResult> WriteAsync(GraphCommand command, WriteAcknowledgement? acknowledgement, CancellationToken stop)
    {
        world.Count("client.writes");
        (TimeSpan begunAt, long acknowledged) = (world.Now, Acknowledged);
        try
        {
            using var deadline = Deadline.After(_platform!.Clock, plan.Clients.OperationLimit, stop);
            if (await SendAsync(command, acknowledgement, deadline.Token) is not { } outcome)
            {
                _accepted++;
                Note(command, null, "accepted, not yet replicated");
                return new WriteResult(null, IsCertainlyNotApplied: false);
            }

            if (!outcome.IsApplied)
            {
                string request = GraphText.Request(_client!.LastWrite.Session, _client.LastWrite.Request);
                world.Fail(history.Clients.WithRepeats(
                    "history.unexpected-error",
                    $"{machine.Name}: {GraphText.Of(command)} {request} must succeed, but ended with {outcome}", request));
            }

            Acknowledged++;
            Note(command, outcome);
            return new WriteResult(outcome, IsCertainlyNotApplied: false);
        }
        catch (OutcomeUnknownException exception) when (exception.InnerException is FormatException cause)
        {
            // No fault corrupts bytes.
            world.Fail(ViolationClass.Safety, "history.unreadable-answer", $"{machine.Name}: {exception.Message}: {cause.Message}");
            return new WriteResult(null, IsCertainlyNotApplied: false);
        }
        catch (OutcomeUnknownException exception)
        {
            world.Count("client.unknown-outcomes");
            Note(command, null, $"outcome unknown: {exception.Message}");
            return new WriteResult(null, IsCertainlyNotApplied: false);
        }
        catch (Exception exception) when (exception is OperationCanceledException or TimeoutException)
        {
            world.Count("client.writes-not-applied");
            Note(command, null, $"not applied: {exception.Message}");
            return new WriteResult(null, IsCertainlyNotApplied: true);
        }
        finally
        {
            if ((acknowledgement is null or WriteAcknowledgement.ClusterDefault ? plan.Acknowledgements?.Default : acknowledgement)
                != WriteAcknowledgement.All)
            {
                times.Ended(begunAt, isServed: Acknowledged > acknowledged);
            }
        }
    }

    private async Task<GraphAnswer?> ReadAsync(GraphQuery query, CancellationToken stop)
    {
        world.Count("client.reads");
        TimeSpan begunAt = world.Now;
        try
        {
            using var deadline = Deadline.After(_platform!.Clock, plan.Clients.OperationLimit, stop);
            ReadMode mode = plan.Clients.LeaseReadPercent > 0 && _random!.Next(100) < plan.Clients.LeaseReadPercent ? ReadMode.Lease
                : ReadMode.Quorum;
            GraphAnswer answer = await _client!.ReadAsync(query, mode, deadline.Token);
            Acknowledged++;
            Note(world.Trace.IsRecording ? $"{GraphText.Of(query)}: {GraphText.Of(answer)}" : null);
            return answer;
        }
        catch (Exception exception) when (exception is OperationCanceledException or TimeoutException)
        {
            world.Count("client.reads-without-answer");
            return null;
        }
        finally
        {
            // A read that succeeds does not show that the followers have caught up.
            times.Ended(begunAt, isServed: false);
        }
    }

    private readonly record struct WriteResult(GraphOutcome? Outcome, bool IsCertainlyNotApplied);
}
