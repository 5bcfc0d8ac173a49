using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Trace.Messages;

/// <summary>HTTP/1.0 and HTTP/1.1 (RFC 9112). Decoding ends where a connection changes to another protocol.</summary>
internal sealed partial class Http1Protocol : IProtocol
{
    public string Name => "HTTP";

    public bool ExpectsAnswers => true;

    public IReadOnlyList<ProtocolMessage>? Read(ReadOnlySpan<byte> client, ReadOnlySpan<byte> server)
    {
        var messages = new List<ProtocolMessage>();
        var requests = new List<string>();
        var reader = new ByteReader(client);
        while (reader.HasMore && RequestLine().Match(MessageText.Decode(reader.Line())) is { Success: true } line
            && (reader.IsCut || line.Groups["version"].Success))
        {
            string request = $"{line.Groups["method"]} {line.Groups["target"]}";
            HttpContent content = ReadContent(ref reader, hasBody: true, endsWithConnection: false);
            messages.Add(content.ToMessage(isFromClient: true, reader.Position, request, request, reader.IsCut));
            requests.Add(request);
        }

        if (requests.Count > 0 || client.IsEmpty)
        {
            ReadAnswers(server, requests, messages);
        }

        return messages.Count > 0 ? messages : null;
    }

    /// <summary>Returns the parts of a request that <see cref="Read"/> has recognized. They are neither shortened nor masked.</summary>
    public static (string Method, string Target, HttpContent Content) ReadWholeRequest(ReadOnlySpan<byte> request)
    {
        var reader = new ByteReader(request);
        string[] words = Encoding.UTF8.GetString(reader.Line()).Split(' ');
        return (words[0], words[1], ReadContent(ref reader, hasBody: true, endsWithConnection: false, bodyBytesMax: int.MaxValue));
    }

    /// <summary>Returns the content of an answer with a body. It is neither shortened nor masked.</summary>
    public static HttpContent ReadWholeAnswer(ReadOnlySpan<byte> answer)
    {
        var reader = new ByteReader(answer);
        reader.Line();
        return ReadContent(ref reader, hasBody: true, endsWithConnection: true, bodyBytesMax: int.MaxValue);
    }

    private static void ReadAnswers(ReadOnlySpan<byte> server, List<string> requests, List<ProtocolMessage> messages)
    {
        var reader = new ByteReader(server);
        int next = 0;
        while (reader.HasMore && StatusLine().Match(MessageText.Decode(reader.Line())) is { Success: true } line)
        {
            string status = line.Groups[1].Value;
            string request = next < requests.Count ? requests[next] : string.Empty;
            bool isLast = status == "101" || (status[0] == '2' && request.StartsWith("CONNECT ", StringComparison.Ordinal));
            bool isInterim = status[0] == '1' && !isLast;
            bool hasBody = !(isLast || isInterim || status is "204" or "304" || request.StartsWith("HEAD ", StringComparison.Ordinal));
            HttpContent content = ReadContent(ref reader, hasBody, endsWithConnection: true);
            messages.Add(content.ToMessage(isFromClient: false, reader.Position, status, request, reader.IsCut) with
            {
                IsAnswer = !isInterim,
                Request = next < requests.Count && !isInterim ? next : -1,
                IsError = status[0] >= '4',
                IsRoutine = isInterim,
            });
            next += isInterim ? 0 : 1;
            if (isLast)
            {
                break;
            }
        }
    }

    private static HttpContent ReadContent(
        ref ByteReader reader, bool hasBody, bool endsWithConnection, int bodyBytesMax = MessageText.ExaminedMax)
    {
        var content = new HttpContent(bodyBytesMax);
        ReadHeaders(ref reader, content);
        if (!hasBody)
        {
            return content;
        }

        if (content["transfer-encoding"]?.EndsWith("chunked", StringComparison.OrdinalIgnoreCase) == true)
        {
            while (long.TryParse(SizeOf(reader.Line()), NumberStyles.HexNumber, CultureInfo.InvariantCulture, out long size) && size != 0)
            {
                content.AddBody(reader.Take(size));
                reader.Line();
            }

            ReadHeaders(ref reader, content);
        }
        else if (long.TryParse(content["content-length"], NumberStyles.None, CultureInfo.InvariantCulture, out long length))
        {
            content.AddBody(reader.Take(length));
        }
        else if (endsWithConnection)
        {
            content.AddBody(reader.Take(reader.Rest.Length));
        }

        return content;
    }

    private static ReadOnlySpan<byte> SizeOf(ReadOnlySpan<byte> chunkLine) => new ByteReader(chunkLine).Until((byte)';');

    private static void ReadHeaders(ref ByteReader reader, HttpContent content)
    {
        for (ReadOnlySpan<byte> line = reader.Line(); !line.IsEmpty; line = reader.Line())
        {
            int colon = line.IndexOf((byte)':');
            if (colon > 0 && line[0] > ' ')
            {
                content.AddHeader(MessageText.Decode(line[..colon]), MessageText.Decode(line[(colon + 1)..]).Trim());
            }
        }
    }

    // A line that is cut off, or longer than what is examined, has no version.
    [GeneratedRegex(
        @"^(?<method>[A-Z-]{3,20}) (?<target>(?:[/*]|http|(?<=CONNECT ))(?>\S*))(?:(?<version> HTTP/1\.[01]|(?<=\S{600}))| [HTP/1.]*)?$")]
    private static partial Regex RequestLine();

    [GeneratedRegex(@"^HTTP/1\.[01] ([0-9]{3})")]
    private static partial Regex StatusLine();
}
