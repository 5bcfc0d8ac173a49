using System.Text;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;
using Xunit;

namespace SimGraph.Tests.Messages;

/// <summary>Builds the events of one connection from <c>me</c> to <c>server</c>. Each character of a payload is one byte.</summary>
internal sealed class Conversation
{
    public Conversation() => Add("me", TraceKind.Connect, 0, null);

    public List<TraceRecord> Events { get; } = [];

    public IReadOnlyList<TraceMessage> Messages => MessageReader.Read(Events, ServerProtocols.All);

    /// <summary>The messages that are not routine. An answer follows the text of its request.</summary>
    public string[] Lines
    {
        get
        {
            IReadOnlyList<TraceMessage> all = Messages;
            return [.. all.Where(m => !m.IsRoutine).Select(m => m.Request < 0 ? m.Text : $"{all[m.Request].Text} => {m.Text}")];
        }
    }

    public IEnumerable<string> Answers => Lines.Where(static line => line.Contains(" => ", StringComparison.Ordinal));

    public static string Hex(string digits) =>
        Encoding.Latin1.GetString(Convert.FromHexString(digits.Replace(" ", string.Empty, StringComparison.Ordinal)));

    /// <summary>Returns a big-endian number.</summary>
    public static string Number(long value, int size) =>
        string.Concat(Enumerable.Range(1, size).Select(i => (char)(byte)(value >> (8 * (size - i)))));

    /// <summary>Returns a message of PostgreSQL.</summary>
    public static string Pg(char type, string body) => type + Number(body.Length + 4, 4) + body;

    public Conversation Client(string payload) => Send("me", "server", payload);

    public Conversation Server(string payload) => Send("server", "me", payload);

    public Conversation Encrypt(string machine, string plaintext) => Add(machine, TraceKind.Encrypt, 0, plaintext);

    /// <summary>Wherever the bytes end, no message shows the secret. No wrong byte makes a decoder throw.</summary>
    public void AssertSafe(string secret)
    {
        foreach ((int index, TraceRecord send) in Events.Index().Where(static one => one.Item.Kind == TraceKind.Send))
        {
            for (int end = 1; end <= send.Payload!.Length; end++)
            {
                Assert.DoesNotContain(secret, string.Concat(Read(send.Payload[..end])), StringComparison.Ordinal);
                Assert.All("\0\u00FE", wrong => Assert.NotEmpty(Read(send.Payload[..(end - 1)] + wrong + send.Payload[end..])));
            }

            IReadOnlyList<TraceMessage> Read(string payload) =>
                MessageReader.Read([.. Events[..index], send with { Payload = payload }], ServerProtocols.All);
        }
    }

    private Conversation Send(string from, string to, string payload) =>
        Add(from, TraceKind.Send, 0, payload).Add(to, TraceKind.Deliver, Events.Count, null);

    private Conversation Add(string machine, TraceKind kind, long cause, string? payload)
    {
        Events.Add(new TraceRecord(Events.Count + 1, cause, TimeSpan.Zero, 0, machine, null, kind, 1, payload?.Length ?? 0, null)
        {
            Payload = payload,
        });
        return this;
    }
}
