using System.Globalization;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Protocols.Redis;

/// <summary>The protocol of Redis, in versions 2 and 3 (RESP).</summary>
internal sealed partial class RedisProtocol : IProtocol
{
    private const int DepthMax = 16;
    private const int ElementsMax = 20;

    public string Name => "Redis";

    public bool ExpectsAnswers => true;

    public IReadOnlyList<ProtocolMessage>? Read(ReadOnlySpan<byte> client, ReadOnlySpan<byte> server)
    {
        if (!Start().IsMatch(MessageText.Decode(client[..Math.Min(client.Length, 16)])))
        {
            return null;
        }

        var messages = new List<ProtocolMessage>();
        var commands = new List<Command>();
        var reader = new ByteReader(client);
        while (reader.Rest is [(byte)'*', ..] && ReadValue(ref reader, 0) is { Elements: [{ Text: { } name }, ..] } value)
        {
            string text = TextOf(name = name.ToUpperInvariant(), value, out bool hasSecrets);
            commands.Add(new Command(name, value.Length - 1, hasSecrets));

            // StackExchange.Redis may ask whether a server is a replica by setting a random key for a millisecond.
            bool isRoleCheck = name is "SET" && value.Elements is [_, { Length: 16 }, _, { Text: "PX" }, { Text: "1" }, { Text: "NX" }];
            messages.Add(new ProtocolMessage(true, reader.Position, MessageText.Line(text) + (reader.IsCut ? " (incomplete)" : null))
            {
                Command = name,
                IsCut = reader.IsCut,
                IsRoutine = isRoleCheck || Housekeeping().IsMatch(text),
            });
        }

        ReadAnswers(server, commands, messages);
        return messages;
    }

    private static string TextOf(string name, Value command, out bool hasSecrets)
    {
        hasSecrets = name is "AUTH" or "ACL";
        var words = new List<string> { name };
        foreach (Value argument in command.Elements!.Skip(1))
        {
            // Every argument after the name of a secret is hidden.
            bool isMention = Secrets.AreMentionedIn(argument.Text) || argument.Text?.ToUpperInvariant() == "AUTH2";
            words.Add(hasSecrets ? Secrets.Mask
                : argument.Text is { Length: > 0 and <= MessageText.ValueMax } text && !text.Any(char.IsWhiteSpace) ? Secrets.Hide(text)
                : Format(argument, isSecret: false));
            hasSecrets |= isMention;
        }

        return string.Join(' ', words) + (command.Length > words.Count ? " ..." : null);
    }

    private static void ReadAnswers(ReadOnlySpan<byte> server, List<Command> commands, List<ProtocolMessage> messages)
    {
        var reader = new ByteReader(server);
        (int next, long confirmations, bool isSubscribed) = (0, 0, false);
        while (reader.HasMore && ReadValue(ref reader, 0) is { } value && !reader.IsCut)
        {
            Command? command = commands.ElementAtOrDefault(next);
            string? kind = value.Elements?.FirstOrDefault()?.Text?.ToUpperInvariant();
            bool isSubscription = kind?.EndsWith("SUBSCRIBE", StringComparison.Ordinal) == true;
            bool confirms = isSubscription && kind == command?.Name;
            isSubscribed |= confirms;
            bool isPush = value.Type == '>' || (isSubscribed && (isSubscription || kind is "MESSAGE" or "PMESSAGE" or "SMESSAGE"));
            if (command is null || (isPush && !confirms))
            {
                messages.Add(new ProtocolMessage(false, reader.Position, MessageText.Line(Format(value, isSecret: false))));
                continue;
            }

            // Drivers probe for features, so an error in answer to a routine command is expected, unless it refuses the client.
            bool isRoutine = messages[next].IsRoutine;
            bool isError = value.Type is '-' or '!' && (!isRoutine || command.Name is "AUTH" or "PING");
            messages.Add(new ProtocolMessage(false, reader.Position, MessageText.Line(Format(value, command.HasSecrets), 120))
            {
                IsAnswer = true, Request = next, IsError = isError, IsRoutine = !isError && (isRoutine || value is { Text: "QUEUED" }),
            });

            // A subscription is confirmed once for each channel.
            confirmations = confirms && confirmations + 1 < command.Arguments ? confirmations + 1 : 0;
            next += confirmations == 0 ? 1 : 0;
            if (command.Name is "PSYNC" or "SYNC" or "MONITOR")
            {
                // What follows is a copy of the data, or the commands of other clients.
                return;
            }
        }
    }

    /// <summary>Returns null if the bytes are malformed. Only the first elements of a collection are kept.</summary>
    private static Value? ReadValue(ref ByteReader reader, int depth)
    {
        char type = (char)reader.Number(1);
        ReadOnlySpan<byte> line = reader.Line();
        if (type is '+' or '-' or ':' or ',' or '(' or '#' or '_')
        {
            return new Value(type, MessageText.Decode(line), line.Length);
        }

        if (depth == DepthMax || !int.TryParse(line, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out int length))
        {
            return null;
        }

        if (length < 0)
        {
            return new Value('_', null, 0);
        }

        if (type is '$' or '=' or '!')
        {
            string? text = MessageText.Printable(reader.Take(length));
            reader.Line();
            return new Value(type, text, length);
        }

        return type is '*' or '~' or '>' or '%' or '|' ? ReadCollection(ref reader, type, length, depth) : null;
    }

    private static Value? ReadCollection(ref ByteReader reader, char type, int length, int depth)
    {
        var collection = new Value(type, null, type is '%' or '|' ? 2L * length : length) { Elements = [] };
        for (long i = 0; i < collection.Length && !reader.IsCut; i++)
        {
            Value? element = ReadValue(ref reader, depth + 1);
            if (element is null)
            {
                return reader.IsCut ? collection : null;
            }

            if (i < ElementsMax)
            {
                collection.Elements.Add(element);
            }
        }

        // Attributes only annotate the value that follows them.
        return type == '|' ? ReadValue(ref reader, depth + 1) : collection;
    }

    private static string Format(Value value, bool isSecret)
    {
        if (value.Elements is { } elements)
        {
            var parts = new List<string>();
            foreach (Value element in elements)
            {
                parts.Add(Format(element, isSecret));
                isSecret |= Secrets.AreMentionedIn(element.Text);
            }

            return $"[{string.Join(", ", parts)}{(value.Length > parts.Count ? ", ..." : null)}]";
        }

        return value switch
        {
            { Type: '_' } => "nil",
            { Text: null } => $"({MessageText.Count(value.Length, "byte")})",
            { Type: '#' } => value.Text == "t" ? "true" : "false",
            { Type: '$' or '=' } => isSecret ? Secrets.Mask : MessageText.Value(value.Text),

            // The error for an unknown command quotes its arguments.
            { Type: '-' or '!' } when isSecret => value.Text.Split('\'', '`')[0],
            _ => value.Text,
        };
    }

    [GeneratedRegex(@"^\*[0-9]{1,7}\r\n\$[0-9]")]
    private static partial Regex Start();

    [GeneratedRegex(
        @"^(?:PING|ECHO|HELLO|AUTH|CLIENT|INFO|CONFIG GET|CLUSTER|SENTINEL|SELECT|COMMAND|READONLY|READWRITE|QUIT|REPLCONF|ROLE"
            + @"|SCRIPT LOAD)\b|__Booksleeve_")]
    private static partial Regex Housekeeping();

    private sealed record Command(string Name, long Arguments, bool HasSecrets);

    /// <summary>A value with its type's first byte, its text if it is printable, and its number of bytes or elements.</summary>
    private sealed record Value(char Type, string? Text, long Length)
    {
        public List<Value>? Elements { get; init; }
    }
}
