using System.Text;
using SimGraph.Rules.Protocols.MySql;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Trace.Messages;
using static SimGraph.Rules.Protocols.MySql.MySqlPackets;

namespace SimGraph.Hosting.Model.Servers.MySql;

/// <summary>The simulator's own session with MySQL or MariaDB. Its methods throw <see cref="DatabaseException"/>.</summary>
internal sealed class MySqlSession(IServerLink link)
{
    private const int LockTimeout = 1205, Deadlock = 1213;

    private int _sequence;

    /// <summary>Executes statements, and returns the rows of all of them.</summary>
    public List<string?[]> Query(string sql)
    {
        _sequence = 0;
        Send([MySqlPackets.Query, .. Encoding.UTF8.GetBytes(sql)]);
        List<string?[]> rows = [];
        long status;
        do
        {
            status = ReadResult(rows);
        }
        while ((status & MoreResults) != 0);
        return rows;
    }

    /// <summary>Sends a payload. It ends with the first packet that is not full.</summary>
    public void Send(ReadOnlySpan<byte> payload)
    {
        for (int start = 0; start <= payload.Length; start += PayloadMax)
        {
            link.Send(Create(_sequence++, payload.Slice(start, Math.Min(PayloadMax, payload.Length - start))));
        }
    }

    public byte[] Receive()
    {
        byte[] header = link.Receive(HeaderBytes);
        _sequence = header[^1] + 1;
        byte[] payload = link.Receive(BitConverter.ToInt32(header) & PayloadMax);
        return payload.Length < PayloadMax ? payload : [.. payload, .. Receive()];
    }

    public void StartTls() => link.StartTls();

    public void Close() => link.Close();

    private static string?[] ValuesOf(byte[] row)
    {
        List<string?> values = [];
        for (var reader = new ByteReader(row); reader.HasMore;)
        {
            bool isNull = reader.Rest[0] == Null;
            string text = Encoding.UTF8.GetString(reader.Field());
            values.Add(isNull ? null : text);
        }

        return [.. values];
    }

    /// <summary>Returns the status of the server.</summary>
    private long ReadResult(List<string?[]> rows)
    {
        if (ReceiveUnlessError() is [Ok, .. var summary])
        {
            var reader = new ByteReader(summary);
            reader.Length();
            reader.Length();
            return reader.LittleEndian(sizeof(short));
        }

        // The descriptions of the columns come first.
        ReadList(static _ => { });
        return ReadList(row => rows.Add(ValuesOf(row)));
    }

    private long ReadList(Action<byte[]> add)
    {
        while (true)
        {
            byte[] packet = ReceiveUnlessError();
            if (packet is [Eof, _, _, var status, _])
            {
                return status;
            }

            add(packet);
        }
    }

    private byte[] ReceiveUnlessError()
    {
        byte[] packet = Receive();
        if (packet is not [Error, var low, var high, (byte)'#', _, _, _, _, _, .. var text])
        {
            return packet;
        }

        // The message may quote values.
        int code = low | (high << 8);
        throw new DatabaseException(Encoding.UTF8.GetString(text).Split(" '")[0])
        {
            Code = $"{code}",
            IsLocked = code is LockTimeout or Deadlock,
        };
    }
}
