using System.Collections.Immutable;
using System.Text.Json;
using SimGraph.Query;
using SimGraph.Storage.Graph;

namespace SimGraph.Http.Changes;

/// <summary>
/// Writes a change as JSON. Operations look as they do in commands, but elements are given by id and properties by their resulting value.
/// </summary>
/// <param name="writer">Must be positioned inside an open object.</param>
/// <param name="results">The results of the operations; the default value if they are not applied yet.</param>
internal readonly struct ChangeJsonWriter(Utf8JsonWriter writer, ImmutableArray<OperationResult> results)
{
    public static void Write(Utf8JsonWriter writer, ChangeNotice notice)
    {
        writer.WriteNumber("index", notice.Last);
        if (notice.IsMissed)
        {
            writer.WriteNumber("missed-from", notice.First);
            return;
        }

        ImmutableArray<GraphOperation> operations = notice.Command!.Operations;
        var change = new ChangeJsonWriter(writer, notice.Outcome!.Results);
        change.WriteOperations(operations, long.MaxValue);
    }

    /// <summary>
    /// Writes the first operations of a command that is not applied yet, until a size is reached. The element that operation N creates has
    /// the id N, which no real element has.
    /// </summary>
    public static void WriteRequested(Utf8JsonWriter writer, GraphCommand command, int bytesMax) =>
        new ChangeJsonWriter(writer, results: default).WriteOperations(command.Operations, bytesMax);

    private void WriteOperations(ImmutableArray<GraphOperation> operations, long bytesMax)
    {
        writer.WriteStartArray("operations");
        for (int i = 0; i < operations.Length && writer.BytesCommitted + writer.BytesPending < bytesMax; i++)
        {
            writer.WriteStartObject();
            writer.WriteStartObject(JsonNamingPolicy.KebabCaseLower.ConvertName(operations[i].Kind.ToString()));
            Write(operations[i], results.IsDefault ? OperationResult.OfElement(ElementId.Of(logIndex: 0, i)) : results[i]);
            writer.WriteEndObject();
            writer.WriteEndObject();
        }

        writer.WriteEndArray();
    }

    private void Write(GraphOperation operation, OperationResult result)
    {
        switch (operation)
        {
            case CreateNode create:
                GraphJson.Write(writer, new GraphNode(result.Element, create.Labels, create.Properties));
                break;
            case CreateEdge create:
                GraphJson.Write(
                    writer,
                    new GraphEdge(result.Element, IdOf(create.From), IdOf(create.To), create.Type, create.Properties));
                break;
            case UpsertNode upsert:
                WriteUpsert(upsert, result);
                break;
            case DeleteNode delete:
                WriteElement("node", delete.Node);
                break;
            case DeleteEdge delete:
                WriteElement("edge", delete.Edge);
                break;
            case AddLabel add:
                WriteLabel(add.Node, add.Label);
                break;
            case RemoveLabel remove:
                WriteLabel(remove.Node, remove.Label);
                break;
            case SetNodeProperty set:
                WriteProperty("node", set.Node, set.Key, set.Value);
                break;
            case RemoveNodeProperty remove:
                WriteProperty("node", remove.Node, remove.Key, null);
                break;
            case IncrementNodeProperty increment when results.IsDefault:
                WriteElement("node", increment.Node);
                writer.WriteString("key", increment.Key);
                writer.WriteNumber("by", increment.Delta);
                break;
            case IncrementNodeProperty increment:
                WriteProperty("node", increment.Node, increment.Key, PropertyValue.From(result.Value));
                break;
            case CompareAndSetNodeProperty set:
                WriteProperty("node", set.Node, set.Key, set.Value);
                break;
            case SetEdgeProperty set:
                WriteProperty("edge", set.Edge, set.Key, set.Value);
                break;
            case RemoveEdgeProperty remove:
                WriteProperty("edge", remove.Edge, remove.Key, null);
                break;
            case DefineIndex define:
                WriteIndex(define.Target, define.Key);
                break;
            case BuildIndex build:
                WriteIndex(build.Target, build.Key);
                break;
            case DropIndex drop:
                WriteIndex(drop.Target, drop.Key);
                break;
            default:
                throw new InvalidOperationException($"an operation of kind {operation.Kind} has no JSON");
        }
    }

    private ElementId IdOf(ElementReference element) =>
        results.IsDefault ? element.Resolve(logIndex: 0) : element.Resolve(results.AsSpan());

    private void WriteUpsert(UpsertNode upsert, OperationResult result)
    {
        bool isCreated = result.Kind == OperationResultKind.Element;
        CreateNode create = upsert.ToCreateNode();
        GraphJson.Write(writer, new GraphNode(result.Element, create.Labels, isCreated ? create.Properties : upsert.Properties));
        if (!results.IsDefault)
        {
            writer.WriteBoolean("created", isCreated);
        }
    }

    private void WriteElement(string kind, ElementReference element) => writer.WriteString(kind, IdOf(element).ToString());

    private void WriteLabel(ElementReference node, string label)
    {
        WriteElement("node", node);
        writer.WriteString("label", label);
    }

    private void WriteProperty(string kind, ElementReference owner, string key, PropertyValue? value)
    {
        WriteElement(kind, owner);
        writer.WriteString("key", key);
        writer.WritePropertyName("value");
        if (value is { } present)
        {
            GraphJson.WriteValue(writer, present);
        }
        else
        {
            writer.WriteNullValue();
        }
    }

    private void WriteIndex(ElementKind target, string key)
    {
        writer.WriteString("of", target == ElementKind.Node ? "nodes" : "edges");
        writer.WriteString("key", key);
    }
}
