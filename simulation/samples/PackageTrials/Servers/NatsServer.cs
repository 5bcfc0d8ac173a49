using KnownBugs;

namespace PackageTrials.Servers;

/// <summary>A minimal NATS server. It routes messages within their connection, and answers a request with its own payload.</summary>
internal static class NatsServer
{
    public static Task ServeAsync() => TcpServer.RunAsync(4222, static stream => ServeAsync(new LineConnection(stream)));

    private static async Task ServeAsync(LineConnection client)
    {
        var subjects = new Dictionary<string, string>();
        await client.WriteLineAsync("""INFO {"server_id":"trial","version":"2.11.0","proto":1,"headers":true,"max_payload":1048576}""");
        while (true)
        {
            string line = await client.ReadLineAsync();
            switch (line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                case ["CONNECT", ..]:
                    break;
                case ["PING"]:
                    await client.WriteLineAsync("PONG");
                    break;
                case ["SUB", string subject, string id]:
                    subjects[id] = subject;
                    break;
                case ["UNSUB", string id]:
                    subjects.Remove(id);
                    break;
                case ["PUB", .., string target, string length]:
                    string payload = await client.ReadBlockAsync(length);
                    foreach ((string id, _) in subjects.Where(subscription => Matches(subscription.Value, target)))
                    {
                        await client.WriteLineAsync($"MSG {target} {id} {payload.Length}\r\n{payload}");
                    }

                    break;
                default:
                    throw new InvalidDataException($"unknown operation: {line[..Math.Min(line.Length, 80)]}");
            }
        }
    }

    private static bool Matches(string pattern, string subject) =>
        pattern == subject || pattern == $"{subject[..(subject.LastIndexOf('.') + 1)]}*";
}
