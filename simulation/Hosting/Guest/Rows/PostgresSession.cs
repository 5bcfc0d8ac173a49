using System.Buffers.Binary;
using System.Text;
using SimGraph.Runtime.Network;

namespace SimGraph.Hosting.Guest.Rows;

/// <summary>The simulator's own session with PostgreSQL, which needs no password on the server's loopback address.</summary>
internal sealed class PostgresSession(LoopbackLink link, string user, string database)
{
    private const int HeaderBytes = 1 + sizeof(int);

    // Values must survive the way through text, whatever the application has configured for its role or database.
    private const string Settings = "-c client_encoding=UTF8 -c DateStyle=ISO -c extra_float_digits=3 -c standard_conforming_strings=on "
        + "-c lock_timeout=2s -c statement_timeout=0 -c idle_in_transaction_session_timeout=0 -c max_parallel_workers_per_gather=0 "
        + "-c synchronous_commit=off -c search_path=public";

    private byte[] _buffer = new byte[16 * 1024];

    /// <summary>The SQLSTATE of the latest query, if it has failed.</summary>
    public string? ErrorCode { get; private set; }

    /// <summary>Executes statements, and returns the rows of all of them.</summary>
    /// <exception cref="IOException">A statement or the connection has failed.</exception>
    public List<string?[]> Query(string sql)
    {
        List<string?[]> rows = [];
        ErrorCode = null;
        byte[]? startup = link.HasConnected ? null : Frame([], $"\0\u0003\0\0user\0{user}\0database\0{database}\0options\0{Settings}\0");
        link.Run(async (connection, cancellation) => (startup is null ? null : await ExchangeAsync(connection, startup, rows, cancellation))
            ?? await ExchangeAsync(connection, Frame("Q"u8, sql), rows, cancellation));
        return rows;
    }

    public void Close() => link.Close();

    private static byte[] Frame(ReadOnlySpan<byte> type, string body)
    {
        byte[] frame = [.. type, 0, 0, 0, 0, .. Encoding.UTF8.GetBytes(body), 0];
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(type.Length), frame.Length - type.Length);
        return frame;
    }

    private static string?[] ReadRow(ReadOnlySpan<byte> body)
    {
        string?[] values = new string?[BinaryPrimitives.ReadInt16BigEndian(body)];
        body = body[sizeof(short)..];
        for (int i = 0; i < values.Length; i++)
        {
            int length = BinaryPrimitives.ReadInt32BigEndian(body);
            values[i] = length < 0 ? null : Encoding.UTF8.GetString(body.Slice(sizeof(int), length));
            body = body[(sizeof(int) + Math.Max(0, length))..];
        }

        return values;
    }

    private async Task<string?> ExchangeAsync(
        IConnection connection, byte[] request, List<string?[]> rows, CancellationToken cancellationToken)
    {
        await connection.WriteAsync(request, cancellationToken);
        (int start, int end, string? error) = (0, 0, null);
        while (await connection.ReadAsync(_buffer.AsMemory(end), cancellationToken) is > 0 and var count)
        {
            end += count;
            while (end - start >= HeaderBytes && start + 1 + BinaryPrimitives.ReadInt32BigEndian(_buffer.AsSpan(start + 1)) is var next
                && next <= end)
            {
                ReadOnlySpan<byte> body = _buffer.AsSpan((start + HeaderBytes)..next);
                switch ((char)_buffer[start])
                {
                    case 'Z':
                        return error;
                    case 'R' when body is not [0, 0, 0, 0]:
                        return "its server asks for a password on its own loopback address";
                    case 'D':
                        rows.Add(ReadRow(body));
                        break;
                    case 'E':
                        string[] fields = Encoding.UTF8.GetString(body).Split('\0');
                        ErrorCode = Array.Find(fields, static one => one is ['C', ..])![1..];
                        error = Array.Find(fields, static one => one is ['M', ..])![1..];
                        break;
                    default:
                        break;
                }

                start = next;
            }

            Array.Resize(ref _buffer, Math.Max(_buffer.Length, end == _buffer.Length ? 2 * end : 0));
        }

        return error ?? LoopbackLink.Closed;
    }
}
