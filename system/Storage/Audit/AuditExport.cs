using System.Buffers;
using System.Text;

namespace SimGraph.Storage.Audit;

/// <summary>Writes events to a sink in one of the export formats, in chunks of bounded size. Not thread-safe.</summary>
internal sealed class AuditExport(AuditExportFormat format, Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask> write)
{
    private const int ChunkBytes = 64 << 10;
    private readonly ArrayBufferWriter<byte> _chunk = new();
    private readonly StringBuilder _text = new();

    public long Count { get; private set; }

    public async ValueTask BeginAsync(CancellationToken cancellationToken)
    {
        switch (format)
        {
            case AuditExportFormat.Json:
                _chunk.Write("["u8);
                break;
            case AuditExportFormat.Csv:
                AuditCsv.AppendHeader(_text);
                AddText();
                break;
            default:
                break;
        }

        await SendAsync(ChunkBytes, cancellationToken);
    }

    public async ValueTask AddAsync(AuditRecord record, ReadOnlyMemory<byte> line, CancellationToken cancellationToken)
    {
        switch (format)
        {
            case AuditExportFormat.Json:
                _chunk.Write(Count == 0 ? "\n"u8 : ",\n"u8);
                _chunk.Write(line.Span);
                break;
            case AuditExportFormat.JsonLines:
                _chunk.Write(line.Span);
                _chunk.Write("\n"u8);
                break;
            case AuditExportFormat.Csv:
                AuditCsv.Append(_text, record);
                AddText();
                break;
            default:
                AuditSyslog.Append(_text, record);
                AddText();
                break;
        }

        Count++;
        await SendAsync(ChunkBytes, cancellationToken);
    }

    public async ValueTask EndAsync(CancellationToken cancellationToken)
    {
        if (format == AuditExportFormat.Json)
        {
            _chunk.Write("\n]\n"u8);
        }

        await SendAsync(1, cancellationToken);
    }

    private void AddText()
    {
        _chunk.Write(Encoding.UTF8.GetBytes(_text.ToString()));
        _text.Clear();
    }

    private async ValueTask SendAsync(int bytesMin, CancellationToken cancellationToken)
    {
        if (_chunk.WrittenCount < bytesMin)
        {
            return;
        }

        await write(_chunk.WrittenMemory, cancellationToken);
        _chunk.ResetWrittenCount();
    }
}
