using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using SimGraph.Http.Json;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Storage.Audit;
using SimGraph.Storage.Graph;

namespace SimGraph.Http.Audit;

/// <summary>Describes a change that arrives at the node's own port for the audit log.</summary>
internal static class NodePortLine
{
    private const string CommandAction = "node.command";

    /// <summary>True if it only opens a session or asks for a ticket, and so changes neither the graph nor the members.</summary>
    public static bool OnlyPrepares(ClientRequest request)
    {
        try
        {
            return request.Request == RequestKind.Administration
                ? AdministrationRequest.Decode(request.Body.Span).Ticket == default(ChangeTicket)
                : ClientCommand.Decode(request.Body).Kind == ClientCommandKind.OpenSession;
        }
        catch (FormatException)
        {
            return false;
        }
    }

    /// <summary>The line that begins a command or a change of the members.</summary>
    public static AuditEvent Of(ClientRequest request, string? owner, string client)
    {
        var details = new Dictionary<string, string>();
        if (owner is not null)
        {
            details.Add("client", client);
        }

        bool isOfMembers = request.Request == RequestKind.Administration;
        var line = new AuditEvent
        {
            Actor = owner ?? client,
            Action = isOfMembers ? "node.member" : CommandAction,
            Outcome = AuditOutcome.Begun,
            Details = details,
        };
        try
        {
            return line with { Resource = isOfMembers ? DescribeMember(request, details) : DescribeCommand(request, details) };
        }
        catch (FormatException)
        {
            // The node refuses it for the same reason.
            return line with { Resource = "malformed" };
        }
    }

    /// <summary>The outcome of a change, and its status: that of the response, or the reason why the graph has refused it.</summary>
    public static (AuditOutcome Outcome, string Status) OutcomeOf(AuditEvent begun, in ClientResponse response)
    {
        Enum status = response.Status;
        if (response.Status == ResponseStatus.Done && begun.Action == CommandAction)
        {
            ClientResult result = ClientResult.Decode(response.Body.Span);
            status = result.Outcome is not { } outcome ? result.Status : outcome.IsApplied ? status : outcome.Error;
        }

        return (status is ResponseStatus.Done or ResponseStatus.Accepted ? AuditOutcome.Success : AuditOutcome.Failure, NameOf(status));
    }

    private static string DescribeMember(ClientRequest request, Dictionary<string, string> details)
    {
        var change = AdministrationRequest.Decode(request.Body.Span);
        details.Add("request", $"{NameOf(change.Kind)} {change.Address}".TrimEnd() + (change.IsForced ? " (forced)" : string.Empty));
        return string.Create(CultureInfo.InvariantCulture, $"member {change.Node}");
    }

    private static string DescribeCommand(ClientRequest request, Dictionary<string, string> details)
    {
        var command = ClientCommand.Decode(request.Body);
        if (command.Kind != ClientCommandKind.Write)
        {
            return "new session";
        }

        var graphCommand = GraphCommand.Decode(command.GraphCommand.Span);
        var json = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(json, JsonLines.WriterOptions))
        {
            writer.WriteStartObject();
            Changes.ChangeJsonWriter.WriteRequested(writer, graphCommand, ChangeAudit.RequestBytesMax);
            writer.WriteEndObject();
        }

        details.Add("operations", graphCommand.Operations.Length.ToString(CultureInfo.InvariantCulture));
        details.Add("request", Encoding.UTF8.GetString(json.WrittenSpan[..Math.Min(json.WrittenCount, ChangeAudit.RequestBytesMax)]));
        return string.Create(CultureInfo.InvariantCulture, $"session {command.Session} request {command.Request}");
    }

    private static string NameOf(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());
}
