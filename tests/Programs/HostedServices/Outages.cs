using System.Net.Sockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;

namespace SimGraph.HostedServices;

/// <summary>
/// Calls its own handlers, all of which fail. The machine <c>other</c> is off, <c>cut</c> is unreachable, <c>web</c> is healthy, and the
/// disk is full.
/// </summary>
internal static class Outages
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly HttpClient Http = new() { Timeout = Second };

    public static async Task RunAsync()
    {
        var breaker = new Breaker();
        Func<Task>[] handlers =
        [
            WaitForNothingAsync, WaitForSharedConnectionAsync, CallSlowServerAsync, FailAfterDelayAsync, CallWrongNameAsync,
            CallWrongPortAsync, GiveUpAsync, ReadMisspelledFileAsync, CastInRecoveryAsync, FailAfterRecoveryAsync, CallThroughServiceAsync,
            breaker.CallAsync, breaker.CallAsync, RefuseAsync, WriteAsync,
        ];
        await CallHandlersAsync(handlers);
    }

    public static async Task AnswerInPartAsync()
    {
        using var listener = TcpListener.Create(80);
        listener.Start();
        using Socket socket = await listener.AcceptSocketAsync();
        await socket.ReceiveAsync(new byte[1]);
        await socket.SendAsync(new byte[1]);
        await Task.Delay(60 * Second);
    }

    /// <summary>Receives some bytes, and waits twice for more, as a database client does when it cancels a command.</summary>
    public static async Task WaitAgainForRestAsync()
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync("web", 80);
        await socket.SendAsync(new byte[1]);
        using var stream = new NetworkStream(socket);
        using var first = new CancellationTokenSource(Second);
        await stream.CopyToAsync(Stream.Null, first.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.Delay(2.5 * Second);
        using var second = new CancellationTokenSource(Second);
        await stream.CopyToAsync(Stream.Null, second.Token);
    }

    public static async Task CallHandlersAsync(params Func<Task>[] handlers)
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseUrls("http://0.0.0.0:80");
        await using WebApplication app = builder.Build();
        int next = 0;
        app.Run(_ => handlers[next++]());
        await app.StartAsync();
        await Client.CallAsync([.. handlers.Select(static _ => "http://localhost/")]);
    }

    private static async Task WaitForNothingAsync() => await new TaskCompletionSource().Task.WaitAsync(Second);

    // The connect stays pending while the later handlers run.
    private static async Task WaitForSharedConnectionAsync()
    {
        await Task.WhenAny(new TcpClient().ConnectAsync("cut", 80), Task.Delay(Second));
        throw new UnavailableException();
    }

    private static async Task CallSlowServerAsync() => await GetAsync("http://web/abandoned");

    private static async Task FailAfterDelayAsync()
    {
        await Task.Delay(Second);
        throw new IOException();
    }

    private static async Task CallWrongNameAsync() => await GetAsync("http://ohter/");

    private static async Task CallWrongPortAsync() => await GetAsync("http://web:81/");

    private static async Task GiveUpAsync()
    {
        await MeetFaultAsync();
        await Task.Delay(Second);
        throw new InvalidOperationException("gave up");
    }

    private static async Task ReadMisspelledFileAsync()
    {
        await MeetFaultAsync();
        await File.ReadAllTextAsync("misspelled.txt");
    }

    private static async Task CastInRecoveryAsync()
    {
        await MeetFaultAsync();
        _ = (string)(object)Http;
    }

    private static async Task FailAfterRecoveryAsync()
    {
        await MeetFaultAsync();
        await GetAsync("http://web/");
        throw new InvalidOperationException("a wrong answer");
    }

    private static async Task CallThroughServiceAsync() => await GetAsync("http://web/forward");

    private static Task RefuseAsync() => throw new InvalidOperationException("a wrong state");

    private static async Task WriteAsync() => await File.WriteAllTextAsync("/tmp/outages.txt", "text");

    private static async Task MeetFaultAsync() =>
        await ((Task)GetAsync("http://other/")).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private static Task<string> GetAsync(string url) => Http.GetStringAsync(new Uri(url));

    private sealed class Breaker
    {
        private bool _isOpen;

        public async Task CallAsync()
        {
            _isOpen = _isOpen ? throw new UnavailableException() : true;
            await GetAsync("http://other/");
        }
    }

    private sealed class UnavailableException : Exception;
}
