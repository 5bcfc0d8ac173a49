using System.Buffers.Binary;
using System.Net;
using System.Text;
using SimGraph.Posix.Faults;

namespace SimGraph.Posix.Sockets;

/// <summary>Resolves the names of machines and services. Like Docker, it answers DNS queries on 127.0.0.11 of each machine.</summary>
internal static class NameServer
{
    public const uint Address = 0x7F00000B;
    public const int Port = 53;

    private const int HeaderBytes = 12;
    private const int AnswerBytesMax = 512;
    private const int LabelBytesMax = 63;
    private const byte AddressRecord = 1;
    private const byte PointerRecord = 12;
    private const byte ServerFailure = 2;
    private const byte NoSuchName = 3;
    private const string ReverseZone = ".in-addr.arpa";

    /// <summary>Returns no address for an unknown name, and null after a temporary failure.</summary>
    /// <param name="program">The program that asks.</param>
    /// <param name="name">A host name.</param>
    /// <param name="stall">Applies <see cref="SystemCallFault.DnsStall"/>. Called only for the names that faults affect.</param>
    public static uint[]? Resolve(MachineProgram program, string name, Action stall)
    {
        uint[]? addresses = program.Shared.Names?.Invoke(program.Machine, name)
            ?? (MachineAddresses.Of(program.Machine.World, name) is { } address ? [address] : []);
        if (addresses.Length > 1 || (addresses is [var only] && !MachineAddresses.IsLocal(program.Machine, only)))
        {
            stall();
            addresses = program.Shared.Faults.Strikes(program.Machine, SystemCallFault.DnsFailure) ? null
                : program.Shared.Faults.Strikes(program.Machine, SystemCallFault.DeadAddress) ? [MachineAddresses.Silent, .. addresses]
                : addresses;
        }

        if (addresses is [])
        {
            program.Causes.OnUnknownName(program.Shared.MachinesNamed(name));
        }

        if (addresses is null or [])
        {
            program.Explain($"the host name {name} {(addresses is null ? "is not resolved, because of an injected fault" : "is unknown")}");
        }

        return addresses;
    }

    /// <summary>A malformed query gets no answer, and neither does one during a stall.</summary>
    public static void Answer(UdpSocket socket, Datagram query)
    {
        MachineProgram program = socket.Process;
        if (socket.IsClosed || !program.IsAlive || !TryReadQuestion(query.Bytes, out string name, out int end))
        {
            return;
        }

        int type = BinaryPrimitives.ReadUInt16BigEndian(query.Bytes.AsSpan(end - 4));
        bool isStalled = false;
        byte[][]? records = type == PointerRecord ? NamesOf(program, name)
            : Resolve(program, name, () => isStalled = program.Shared.Faults.Strikes(program.Machine, SystemCallFault.DnsStall))
                ?.Select(static address => BitConverter.GetBytes(BinaryPrimitives.ReverseEndianness(address))).ToArray();
        if (isStalled)
        {
            program.Causes.OnLocalError(program.Shared.Causes.FindLast(program.Machine, "dns-stall"));
            return;
        }

        // The header marks an authoritative answer of a recursive server to one question.
        byte code = records is null ? ServerFailure : records.Length == 0 ? NoSuchName : (byte)0;
        List<byte> answer = [query.Bytes[0], query.Bytes[1], 0x85, (byte)(0x80 | code), 0, 1, 0, 0, 0, 0, 0, 0];
        answer.AddRange(query.Bytes.AsSpan(HeaderBytes..end));
        foreach (byte[] data in type is AddressRecord or PointerRecord ? records ?? [] : [])
        {
            // A pointer to the name in the question, the type, the class IN, a time to live of 0, and the data.
            byte[] record = [0xC0, HeaderBytes, 0, (byte)type, 0, 1, 0, 0, 0, 0, 0, (byte)data.Length, .. data];
            if (answer.Count + record.Length <= AnswerBytesMax)
            {
                answer.AddRange(record);
                answer[7]++;
            }
        }

        socket.TryDeliver(new Datagram(Address, Port, query.Source, query.SourcePort, [.. answer]));
    }

    private static bool TryReadQuestion(byte[] query, out string name, out int end)
    {
        var labels = new List<string>();
        for (end = HeaderBytes; end < query.Length && query[end] is > 0 and <= LabelBytesMax; end += query[end] + 1)
        {
            labels.Add(Encoding.UTF8.GetString(query, end + 1, Math.Min(query[end], query.Length - end - 1)));
        }

        // The empty label, the type and the class follow.
        (name, end) = (string.Join('.', labels), end + 5);
        return end <= Math.Min(query.Length, AnswerBytesMax) && query[end - 5] == 0;
    }

    private static byte[][] NamesOf(MachineProgram program, string name) =>
        name.EndsWith(ReverseZone, StringComparison.OrdinalIgnoreCase)
            && IPAddress.TryParse(name.AsSpan(..^ReverseZone.Length), out IPAddress? reversed)
            && MachineAddresses.Find(program.Machine, BinaryPrimitives.ReadUInt32LittleEndian(reversed.GetAddressBytes()), 0) is { } found
            ? [[.. found.Host.Split('.').SelectMany(static label => Encoding.ASCII.GetBytes(label).Prepend((byte)label.Length)), 0]]
            : [];
}
