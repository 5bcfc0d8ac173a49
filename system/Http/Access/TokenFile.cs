// The file is polled once a second and its full content is compared: it is small, and its modification time does not reveal every change.
// New content is accepted only when two consecutive reads agree, so a partly written file is never loaded. A token that is missing from two
// consecutive reads is revoked, even if the file keeps changing. No error keeps a token alive: a malformed line grants nothing, and a file
// that cannot be read counts as empty.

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
    private AccessTokens _lastRead;
    private string? _lastText;
    private bool _isLoaded = true;

    private TokenFile(IPlatform platform, string name, Func<CancellationToken, Task<string>> read, string text)
    {
        _name = name;
        _read = read;
        _clock = platform.Clock;
        _logger = platform.Logging.CreateLogger("SimGraph.Http");
        _current = _lastRead = AccessTokens.Parse(text, name);
        _lastText = text;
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
                Reload(await _read(stopping), failure: null);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                Reload(text: null, exception.Message);
            }
        }
    }

    private void Reload(string? text, string? failure)
    {
        bool isStable = text == _lastText;
        if (isStable && _isLoaded)
        {
            return;
        }

        AccessTokens read = AccessTokens.ParseValidLines(text ?? string.Empty, _name, out string? error);
        _current = isStable ? read : _current.ConfirmedBy(_lastRead, read);
        (_lastText, _lastRead, _isLoaded) = (text, read, isStable);
        if (isStable && error is null)
        {
            TokenLog.Reloaded(_logger, _name, read.Count);
        }
        else if (isStable)
        {
            TokenLog.Invalid(_logger, read.Count, failure ?? error!);
        }
    }
}
