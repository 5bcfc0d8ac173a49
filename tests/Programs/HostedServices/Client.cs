using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;

namespace SimGraph.HostedServices;

/// <summary>Clients that accept any answer.</summary>
internal static class Client
{
    private static readonly HttpClient Http = new() { Timeout = TimeSpan.FromSeconds(5) };

    public static async Task CallAsync(string[] urls)
    {
        foreach (Uri url in urls.Select(static text => new Uri(text)))
        {
            try
            {
                await (url.Scheme == "ws" ? CallHubAsync(url) : Http.GetStringAsync(url));
            }
            catch (Exception exception) when (exception is HttpRequestException or TaskCanceledException)
            {
                Console.WriteLine($"{url}: {exception.Message}");
            }
        }

        await Task.Delay(1000);
    }

    // The timeout of HttpClient does not cover the body.
    public static async Task DownloadAsync()
    {
        using HttpResponseMessage response = await Http.GetAsync(new Uri("http://web/stream"), HttpCompletionOption.ResponseHeadersRead);
        await response.Content.CopyToAsync(Stream.Null);
    }

    // Leaves a response that is not disposed, an idle connection, a connection attempt, a thread and two timers.
    public static async Task LeakAsync()
    {
        HttpResponseMessage response = await Http.GetAsync(new Uri("http://web/stream"), HttpCompletionOption.ResponseHeadersRead);
        await Http.GetStringAsync(new Uri("http://web/"));
        await AbandonConnectionAttemptAsync();
        new Thread(static () => Thread.Sleep(Timeout.Infinite)) { IsBackground = true }.Start();
        GC.KeepAlive((response, StartAllowedTimer(), StartAllowedTimerToo()));
    }

    // The listener never answers the handshake, so the attempt outlasts both the request and the client.
    private static async Task AbandonConnectionAttemptAsync()
    {
        TcpListener listener = StartAllowedListener();
        using var client = new HttpClient { Timeout = TimeSpan.FromSeconds(1) };
        try
        {
            await client.GetStringAsync(new Uri($"https://{listener.LocalEndpoint}/"));
        }
        catch (TaskCanceledException)
        {
            Console.WriteLine("the request has timed out");
        }
    }

    private static TcpListener StartAllowedListener()
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return listener;
    }

    private static Timer StartAllowedTimer() => new(static _ => Console.WriteLine("first"), null, 60_000, 60_000);

    private static Timer StartAllowedTimerToo() => new(static _ => Console.WriteLine("second"), null, 60_000, 60_000);

    private static async Task CallHubAsync(Uri url)
    {
        using var socket = new ClientWebSocket();
        await socket.ConnectAsync(url, CancellationToken.None);
        string[] messages =
        [
            """{"protocol":"json","version":1}""",
            """{"type":1,"target":"Refuse","arguments":[]}""",
            """{"type":1,"target":"Fail","arguments":[]}""",
        ];
        foreach (string message in messages)
        {
            await socket.SendAsync(Encoding.UTF8.GetBytes($"{message}\u001e"), WebSocketMessageType.Text, true, CancellationToken.None);
            await Task.Delay(1000);
        }
    }
}
