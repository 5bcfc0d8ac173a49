using System.Text.Json;
using SimGraph.Storage.Graph;

namespace SimGraph.Http.Json;

/// <summary>Commands in JSON: {"operations":[{"create-node":{…}}, …]}.</summary>
internal static class CommandJson
{
    private const string Operations =
        "create-node, delete-node, set-node-property, remove-node-property, increment-node-property, compare-and-set-node-property, "
            + "upsert-node, add-label, remove-label, create-edge, "
        + "delete-edge, set-edge-property, remove-edge-property, define-index, drop-index";

    public static GraphCommand Read(JsonElement command) => Checked(command, ReadAll);

    /// <summary>Parses the description of a new node into a command that creates it.</summary>
    public static GraphCommand ReadNode(JsonElement node) =>
        Checked(node, static json => new GraphCommand(ReadOperation("create-node", json)));

    /// <summary>Parses the description of a new edge into a command that creates it.</summary>
    public static GraphCommand ReadEdge(JsonElement edge) =>
        Checked(edge, static json => new GraphCommand(ReadOperation("create-edge", json)));

    /// <summary>Reports escapes that are not valid Unicode, which surface only when a string is read, as format errors.</summary>
    private static GraphCommand Checked(JsonElement json, Func<JsonElement, GraphCommand> read)
    {
        try
        {
            return read(json);
        }
        catch (InvalidOperationException exception)
        {
            throw new FormatException(exception.Message, exception);
        }
    }

    private static GraphCommand ReadAll(JsonElement command)
    {
        var members = new JsonMembers(command, "a command");
        JsonElement operations = members.Find("operations") ?? throw new FormatException("a command lacks 'operations'");
        members.Finish();
        return operations.ValueKind == JsonValueKind.Array
            ? new GraphCommand([.. operations.EnumerateArray().Select(ReadOperation)])
            : throw new FormatException("'operations' is not an array");
    }

    private static GraphOperation ReadOperation(JsonElement operation, int ordinal)
    {
        if (operation.ValueKind != JsonValueKind.Object || operation.EnumerateObject().Count() != 1)
        {
            throw new FormatException($"operation {ordinal} is not an object with one member, its kind: {Operations}");
        }

        JsonProperty member = operation.EnumerateObject().First();
        try
        {
            return ReadOperation(member.Name, member.Value);
        }
        catch (Exception exception) when (exception is FormatException or ArgumentException)
        {
            throw new FormatException($"operation {ordinal}: {exception.Message}", exception);
        }
    }

    private static GraphOperation ReadOperation(string kind, JsonElement content)
    {
        var members = new JsonMembers(content, kind);
        GraphOperation operation = kind switch
        {
            "create-node" => new CreateNode(members.Labels("labels"), members.Properties("properties")),
            "upsert-node" => new UpsertNode(
                members.Find("label") is null ? null : members.Text("label"), members.Text("key"), members.Value("value"),
                members.Properties("properties")),
            "delete-node" => new DeleteNode(members.Reference("node")),
            "set-node-property" => new SetNodeProperty(members.Reference("node"), members.Text("key"), members.Value("value")),
            "remove-node-property" => new RemoveNodeProperty(members.Reference("node"), members.Text("key")),
            "increment-node-property" => new IncrementNodeProperty(members.Reference("node"), members.Text("key"), members.Integer("by")),
            "compare-and-set-node-property" => new CompareAndSetNodeProperty(
                members.Reference("node"), members.Text("key"), Optional(members, "expected"), Optional(members, "value")),
            "add-label" => new AddLabel(members.Reference("node"), members.Text("label")),
            "remove-label" => new RemoveLabel(members.Reference("node"), members.Text("label")),
            "create-edge" =>
                new CreateEdge(members.Reference("from"), members.Reference("to"), members.Text("type"), members.Properties("properties")),
            "delete-edge" => new DeleteEdge(members.Reference("edge")),
            "set-edge-property" => new SetEdgeProperty(members.Reference("edge"), members.Text("key"), members.Value("value")),
            "remove-edge-property" => new RemoveEdgeProperty(members.Reference("edge"), members.Text("key")),
            "define-index" => new DefineIndex(Target(members), members.Text("key")),
            "drop-index" => new DropIndex(Target(members), members.Text("key")),
            _ => throw new FormatException($"there is no '{kind}'; there are {Operations}"),
        };
        members.Finish();
        return operation;
    }

    private static PropertyValue? Optional(JsonMembers members, string name) =>
        members.Find(name) is { } value ? GraphJson.ReadValue(value) : null;

    private static ElementKind Target(JsonMembers members) => members.Text("of") switch
    {
        "nodes" => ElementKind.Node,
        "edges" => ElementKind.Edge,
        string other => throw new FormatException($"'of' is nodes or edges, not '{other}'"),
    };
}
