using System.Buffers.Binary;
using System.Text;
using SimGraph.Runtime.Network;

namespace SimGraph.Hosting.Presets;

/// <summary>Asks a server in its own protocol whether it accepts clients. A server may listen while it still recovers its data.</summary>
internal static class ServerProbe
{
    private const int PostgreSqlProtocol = 3 << 16;
    private const int AnswerBytesMax = 512;
    private const string AuthenticationOk = "R\0\0\0\u0008\0\0\0\0";
    private const string Terminate = "X\0\0\0\u0004";

    /// <summary>Returns null if the server accepts clients, and otherwise what it does instead.</summary>
    /// <param name="connection">A new connection to the server.</param>
    /// <param name="preset">The preset of the server.</param>
    /// <param name="variables">The variables of its service.</param>
    /// <param name="cancellationToken">Ends the wait for the answer.</param>
    public static async Task<string?> AskAsync(
        IConnection connection, Preset preset, IReadOnlyDictionary<string, string> variables, CancellationToken cancellationToken)
    {
        await connection.WriteAsync(preset is PostgreSqlPreset ? StartupMessage(variables) : "PING\r\n"u8.ToArray(), cancellationToken);
        byte[] bytes = new byte[AnswerBytesMax];
        int length = 0;
        while (length < bytes.Length && !IsComplete(preset, bytes.AsSpan(0, length))
            && await connection.ReadAsync(bytes.AsMemory(length), cancellationToken) is > 0 and var count)
        {
            length += count;
        }

        string answer = Encoding.Latin1.GetString(bytes, 0, length);
        if (preset is PostgreSqlPreset && answer.StartsWith(AuthenticationOk, StringComparison.Ordinal))
        {
            // Otherwise the server logs a lost connection.
            await connection.WriteAsync(Encoding.Latin1.GetBytes(Terminate), cancellationToken);
        }

        string[] fields = answer.Split('\0');
        return preset switch
        {
            // As for pg_isready, only the error "cannot connect now" counts, and not one about the user or the database.
            PostgreSqlPreset when fields.Contains("C57P03") => $"answers: {Array.FindLast(fields, static one => one is ['M', ..])?[1..]}",
            PostgreSqlPreset when answer is ['R' or 'E', ..] => null,
            RedisPreset when answer.Split(' ', '\r')[0] is "+PONG" or "-NOAUTH" or "-NOPERM" => null,
            RedisPreset when answer is ['-', ..] => $"answers: {answer[1..].TrimEnd()}",
            NatsPreset when answer.StartsWith("INFO ", StringComparison.Ordinal) => null,
            _ => $"does not answer as {preset.Title} does",
        };
    }

    private static bool IsComplete(Preset preset, ReadOnlySpan<byte> answer) => preset is not PostgreSqlPreset ? answer.Contains((byte)'\n')
        : answer.Length > sizeof(int) && answer.Length > BinaryPrimitives.ReadInt32BigEndian(answer[1..]);

    private static byte[] StartupMessage(IReadOnlyDictionary<string, string> variables)
    {
        string user = variables.GetValueOrDefault(PostgreSqlSettings.User, "postgres");
        byte[] message = [.. new byte[2 * sizeof(int)], .. Encoding.UTF8.GetBytes($"user\0{user}\0database\0postgres\0\0")];
        BinaryPrimitives.WriteInt32BigEndian(message, message.Length);
        BinaryPrimitives.WriteInt32BigEndian(message.AsSpan(sizeof(int)), PostgreSqlProtocol);
        return message;
    }
}
