using System.Buffers;
using System.Text.Json;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Exporting;

namespace SimGraph.Transfer.Json;

/// <summary>Writes JSON lines, see docs/database/archive-formats.md.</summary>
internal sealed class JsonLinesWriter(Stream target) : GraphFileWriter
{
    private const int BufferBytes = 64 * 1024;
    private readonly ArrayBufferWriter<byte> _buffer = new();

    public override void Survey(GraphNode node)
    {
    }

    public override void Survey(GraphEdge edge)
    {
    }

    public override void Begin(GraphContent content)
    {
        WriteLine(writer =>
        {
            writer.WriteString("format", GraphExport.Format);
            writer.WriteNumber("version", GraphExport.Version);
            writer.WriteNumber("nodes", content.Nodes);
            writer.WriteNumber("edges", content.Edges);
            writer.WriteNumber("indexes", content.Indexes.Count);
        });
        foreach (IndexDefinition index in content.Indexes)
        {
            WriteLine(writer =>
            {
                writer.WriteString("index", index.Target == ElementKind.Node ? "node" : "edge");
                writer.WriteString("key", index.Key);
            });
        }
    }

    public override void Write(GraphNode node) => WriteLine(writer => GraphJson.Write(writer, node));

    public override void Write(GraphEdge edge) => WriteLine(writer => GraphJson.Write(writer, edge));

    public override void End() => Flush();

    private void WriteLine(Action<Utf8JsonWriter> write)
    {
        using (Utf8JsonWriter writer = new(_buffer))
        {
            writer.WriteStartObject();
            write(writer);
            writer.WriteEndObject();
        }

        _buffer.Write("\n"u8);
        if (_buffer.WrittenCount >= BufferBytes)
        {
            Flush();
        }
    }

    private void Flush()
    {
        target.Write(_buffer.WrittenSpan);
        _buffer.ResetWrittenCount();
    }
}
