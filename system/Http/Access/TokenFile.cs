// The file is polled once a second and its full content is compared: it is small, and its modification time does not reveal every change.
// New content is accepted only when two consecutive reads agree, so a partly written file is never loaded. Invalid content or a failed read
// leaves the tokens unchanged and is logged once.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;

namespace SimGraph.Http.Access;

/// <summary>Reloads a token file when it changes. Thread-safe.</summary>
#pragma warning disable CA1001 // StopAsync does the cleanup.
public sealed class TokenFile
#pragma warning restore CA1001
{
    private static readonly TimeSpan ReadInterval = TimeSpan.FromSeconds(1);
    private readonly string _name;
    private readonly Func<CancellationToken, Task<string>> _read;
    private readonly TimeProvider _clock;
    private readonly ILogger _logger;
    private readonly TaskScope _scope;
    private volatile AccessTokens _current;
    private string _lastParsed;
    private string _last;
    private string? _failure;

    private TokenFile(IPlatform platform, string name, Func<CancellationToken, Task<string>> read, string text)
    {
        _name = name;
        _read = read;
        _clock = platform.Clock;
        _logger = platform.Logging.CreateLogger("SimGraph.Http");
        _current = AccessTokens.Parse(text, name);
        _lastParsed = _last = text;
        _scope = new TaskScope(platform.Tasks, "http-tokens");
        _scope.Run("follow", FollowAsync);
    }

    /// <summary>The currently valid tokens.</summary>
    public AccessTokens Current => _current;

    /// <summary>Reads the file and starts polling it for changes.</summary>
    /// <param name="platform">Provides the clock, tasks and logging.</param>
    /// <param name="name">The file name, for messages.</param>
    /// <param name="read">
    /// Reads the entire file, which is not on the platform's disk. May throw an <see cref="IOException"/> or an <see
    /// cref="UnauthorizedAccessException"/>.
    /// </param>
    /// <param name="cancellationToken">Cancels the first read.</param>
    /// <exception cref="FormatException">The content is invalid; the message names the line.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the file is denied.</exception>
    public static async Task<TokenFile> OpenAsync(
        IPlatform platform, string name, Func<CancellationToken, Task<string>> read, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentNullException.ThrowIfNull(read);
        return new TokenFile(platform, name, read, await read(cancellationToken));
    }

    /// <summary>Stops polling the file. Idempotent.</summary>
    /// <exception cref="StopTimeoutException">A read did not end within 30 s; a later call waits again.</exception>
    public Task StopAsync() => _scope.StopAsync();

    private async Task FollowAsync(CancellationToken stopping)
    {
        while (true)
        {
            await _clock.DelayAsync(ReadInterval, stopping);
            try
            {
                string text = await _read(stopping);
                _failure = null;
                ReloadIfChanged(text);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                if (_failure != exception.Message)
                {
                    _failure = exception.Message;
                    TokenLog.NotReloaded(_logger, exception.Message);
                }
            }
        }
    }

    private void ReloadIfChanged(string text)
    {
        bool isStable = text == _last;
        _last = text;
        if (!isStable || text == _lastParsed)
        {
            return;
        }

        _lastParsed = text;
        try
        {
            _current = AccessTokens.Parse(text, _name);
            TokenLog.Reloaded(_logger, _name, _current.Count);
        }
        catch (FormatException exception)
        {
            TokenLog.NotReloaded(_logger, exception.Message);
        }
    }
}
