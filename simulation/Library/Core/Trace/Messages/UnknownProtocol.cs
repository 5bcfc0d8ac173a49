using System.Text;

namespace SimGraph.Simulation.Trace.Messages;

/// <summary>Describes each send of a connection that no protocol recognizes: as text if that is safe, or else by its size.</summary>
internal static class UnknownProtocol
{
    // A secret can be far from its name: in another segment, or in the reply to a prompt.
    private const int ContextBytes = 128;
    private const int SendsAfterMention = 4;

    public static List<ProtocolMessage> Read(SentBytes client, SentBytes server)
    {
        var messages = new List<ProtocolMessage>();
        bool isText = MessageText.Printable(client.Bytes) is not null && MessageText.Printable(server.Bytes) is not null;
        int hidden = 0;
        for (int c = 0, s = 0; c < client.Ends.Count || s < server.Ends.Count;)
        {
            bool isFromClient = s == server.Ends.Count || (c < client.Ends.Count && client.Events[c] < server.Events[s]);
            (SentBytes sent, int index) = isFromClient ? (client, c++) : (server, s++);
            (int start, int end) = (index > 0 ? sent.Ends[index - 1] : 0, sent.Ends[index]);
            hidden = isText && IsNearSecret(sent.Bytes, start) ? SendsAfterMention + 1 : Math.Max(0, hidden - 1);
            bool isShown = isText && hidden == 0 && MessageText.Printable(sent.Bytes[start..end]) is not null;
            string text = isShown ? MessageText.Value(sent.Bytes[start..end], end - start) : MessageText.Count(end - start, "byte");
            messages.Add(new ProtocolMessage(isFromClient, end, text) { IsRoutine = text is "\"PING\"" or "\"PONG\"" or "\"+PONG\"" });
        }

        return messages;
    }

    private static bool IsNearSecret(ReadOnlySpan<byte> bytes, int start)
    {
        string context = Encoding.Latin1.GetString(bytes[Math.Max(0, start - ContextBytes)..Math.Min(bytes.Length, start + ContextBytes)]);
        return Secrets.AreMentionedIn(context) || Secrets.Hide(context) != context;
    }
}
