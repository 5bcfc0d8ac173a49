using System.Collections.Concurrent;
using System.Globalization;
using KnownBugs;

namespace PackageTrials.Servers;

/// <summary>A minimal RESP2 server for one client, with ECHO and channels, and without data.</summary>
internal sealed class RedisServer
{
    private readonly ConcurrentDictionary<(string Channel, int Connection), LineConnection> _subscribers = new();
    private int _connections;
    private int _publisher;

    public Task ServeAsync() => TcpServer.RunAsync(6379, stream => ServeAsync(new LineConnection(stream), ++_connections));

    private async Task ServeAsync(LineConnection client, int number)
    {
        while (true)
        {
            string[] command = new string[int.Parse((await client.ReadLineAsync())[1..], CultureInfo.InvariantCulture)];
            for (int i = 0; i < command.Length; i++)
            {
                command[i] = await client.ReadBlockAsync((await client.ReadLineAsync())[1..]);
            }

            await client.WriteLineAsync(command switch
            {
                ["CLIENT", "ID"] => $":{number}",
                ["CLIENT", "SETNAME" or "SETINFO", ..] or ["QUIT"] => "+OK",
                ["INFO", ..] => Bulk("redis_version:5.0.14\r\nredis_mode:standalone\r\nrole:master\r\n"),
                ["PING", .. var text] when CountChannels(number) > 0 => $"*2\r\n{Bulk("pong")}\r\n{Bulk(string.Concat(text))}",
                ["PING"] => "+PONG",
                ["ECHO" or "PING", string text] => Bulk(text),
                ["GET", _] => "$-1",
                ["SUBSCRIBE", string channel] => Subscribe(client, number, channel),
                ["UNSUBSCRIBE", string channel] => Unsubscribe(number, channel),
                ["PUBLISH", string channel, string text] => await PublishAsync(number, channel, text),
                _ => $"-ERR unknown command '{command[0]}'",
            });
        }
    }

    private string Subscribe(LineConnection client, int number, string channel)
    {
        _subscribers[(channel, number)] = client;
        return $"*3\r\n{Bulk("subscribe")}\r\n{Bulk(channel)}\r\n:{CountChannels(number)}";
    }

    private string Unsubscribe(int number, string channel)
    {
        _subscribers.TryRemove((channel, number), out _);
        return $"*3\r\n{Bulk("unsubscribe")}\r\n{Bulk(channel)}\r\n:{CountChannels(number)}";
    }

    private async Task<string> PublishAsync(int number, string channel, string text)
    {
        // A client cannot preserve order between an abandoned connection and its successor, so only the newest ones are served.
        _publisher = number >= _publisher ? number : throw new IOException("the client has a newer connection");
        var newest = _subscribers.Where(entry => entry.Key.Channel == channel).OrderBy(entry => entry.Key.Connection).LastOrDefault();
        if (newest.Value is null)
        {
            return ":0";
        }

        try
        {
            await newest.Value.WriteLineAsync($"*3\r\n{Bulk("message")}\r\n{Bulk(channel)}\r\n{Bulk(text)}");
            return ":1";
        }
        catch (Exception failure) when (failure is IOException or ObjectDisposedException)
        {
            _subscribers.TryRemove(newest);
            return ":0";
        }
    }

    private int CountChannels(int number) => _subscribers.Keys.Count(key => key.Connection == number);

    private static string Bulk(string text) => $"${text.Length}\r\n{text}";
}
