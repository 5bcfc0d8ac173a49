using System.Collections.Immutable;
using System.Text.Json;
using SimGraph.Http.Json;
using SimGraph.Http.Routing;
using SimGraph.Replication;
using SimGraph.Replication.Client;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Graph;

namespace SimGraph.Http.Endpoints;

/// <summary>The routes that modify the graph. Each sends one command, which is applied atomically and at most once.</summary>
internal sealed class WriteEndpoints(ClientPool clients, int? forcedStepSize, IProbes probes)
{
    private const string Acknowledgement = "acknowledgement";

    // The client encodes a command, wraps it for its session and frames it, in buffers that double as they grow.
    private const int EncodedCopies = 5;

    public IEnumerable<HttpRoute> Routes =>
    [
        Write("POST", "/commands", call => call.ReadAsync(CommandJson.Read), RespondAsync),
        Write(
            "POST", "/nodes", call => call.ReadAsync(CommandJson.ReadNode), static (call, outcome) => CreatedAsync(call, outcome, "node")),
        Write(
            "POST", "/edges", call => call.ReadAsync(CommandJson.ReadEdge), static (call, outcome) => CreatedAsync(call, outcome, "edge")),
        Write("DELETE", "/nodes/{id}", call => OfAsync(() => new DeleteNode(call.Element("id")))),
        Write("DELETE", "/edges/{id}", call => OfAsync(() => new DeleteEdge(call.Element("id")))),
        Write("PUT", "/nodes/{id}/labels/{label}", call => OfAsync(() => new AddLabel(call.Element("id"), call.Segment("label")))),
        Write("DELETE", "/nodes/{id}/labels/{label}", call => OfAsync(() => new RemoveLabel(call.Element("id"), call.Segment("label")))),
        Write(
            "PUT", "/nodes/{id}/properties/{key}",
            call => ValueAsync(call, static (id, key, value) => new SetNodeProperty(id, key, value))),
        Write(
            "DELETE", "/nodes/{id}/properties/{key}",
            call => OfAsync(() => new RemoveNodeProperty(call.Element("id"), call.Segment("key")))),
        Write(
            "PUT", "/edges/{id}/properties/{key}",
            call => ValueAsync(call, static (id, key, value) => new SetEdgeProperty(id, key, value))),
        Write(
            "DELETE", "/edges/{id}/properties/{key}",
            call => OfAsync(() => new RemoveEdgeProperty(call.Element("id"), call.Segment("key")))),
    ];

    private static Task<GraphCommand> OfAsync(Func<GraphOperation> make) =>
        Task.FromResult(HttpCall.Checked(() => new GraphCommand(make())));

    private static Task<GraphCommand> ValueAsync(HttpCall call, Func<ElementId, string, PropertyValue, GraphOperation> make)
    {
        ElementId id = call.Element("id");
        return call.ReadAsync(json => new GraphCommand(make(id, call.Segment("key"), GraphJson.ReadValue(json))));
    }

    private static Task CreatedAsync(HttpCall call, GraphOutcome outcome, string kind)
    {
        string id = outcome.Results[0].Element.ToString();
        return call.RespondAsync(
            201, writer => writer.WriteString(kind, id), new("Location", $"/{kind}s/{id}"), HttpCall.IndexHeader(outcome.Index));
    }

    private static Task NoContentAsync(HttpCall call, GraphOutcome outcome) => call.RespondAsync(HttpCall.IndexHeader(outcome.Index));

    private static Task RespondAsync(HttpCall call, GraphOutcome outcome) =>
        call.RespondAsync(200, writer => WriteResults(writer, outcome.Results), HttpCall.IndexHeader(outcome.Index));

    private static void WriteResults(Utf8JsonWriter writer, ImmutableArray<OperationResult> results)
    {
        writer.WriteStartArray("results");
        foreach (OperationResult result in results)
        {
            writer.WriteStartObject();
            if (result.Kind == OperationResultKind.Element)
            {
                writer.WriteString("created", result.Element.ToString());
            }
            else if (result.Kind == OperationResultKind.Updated)
            {
                writer.WriteString("updated", result.Element.ToString());
            }
            else if (result.Kind == OperationResultKind.Value)
            {
                writer.WriteNumber("value", result.Value);
            }

            writer.WriteEndObject();
        }

        writer.WriteEndArray();
    }

    private HttpRoute Write(
        string method, string template, Func<HttpCall, Task<GraphCommand>> read, Func<HttpCall, GraphOutcome, Task>? respond = null) =>
        new(method, template, call => WriteAsync(call, read, respond ?? NoContentAsync))
        {
            Parameters = [Acknowledgement],
        };

    private async Task WriteAsync(HttpCall call, Func<HttpCall, Task<GraphCommand>> read, Func<HttpCall, GraphOutcome, Task> respond)
    {
        WriteAcknowledgement acknowledgement = call.Choice(
            Acknowledgement,
            ("default", WriteAcknowledgement.ClusterDefault),
            ("asynchronous", WriteAcknowledgement.Asynchronous),
            ("quorum", WriteAcknowledgement.Quorum),
            ("all", WriteAcknowledgement.All));
        GraphCommand command = await read(call);
        call.Memory.Reserve(EncodedCopies * command.Operations.Sum(static operation => (long)operation.BodyBytes));
        await call.BeginChangeAsync();
        var change = new SteppedChange(clients, forcedStepSize, acknowledgement, probes, call.Cancellation);
        WriteAnswer answer = await change.ApplyAsync(command);
        try
        {
            await RespondAsync(call, answer, respond);
        }
        catch (OperationCanceledException exception)
        {
            // Any other error response would imply that nothing was applied.
            throw new OutcomeUnknownException("the change was made, and the response could not be sent in time", exception);
        }
    }

    private static async Task RespondAsync(HttpCall call, WriteAnswer answer, Func<HttpCall, GraphOutcome, Task> respond)
    {
        if (answer.Outcome is not { } outcome)
        {
            await call.RespondAsync(202, writer =>
            {
                writer.WriteStartObject("accepted");
                writer.WriteNumber("index", answer.AcceptedAt!.Value.Index);
                writer.WriteNumber("term", answer.AcceptedAt.Value.Term);
                writer.WriteEndObject();
            }, HttpCall.IndexHeader(answer.Index));
        }
        else if (outcome.IsApplied)
        {
            await respond(call, outcome);
        }
        else
        {
            throw HttpProblemException.Of(outcome.Error, outcome.FailedOperation);
        }
    }
}
