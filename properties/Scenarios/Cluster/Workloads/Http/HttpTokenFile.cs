using SimGraph.Http.Access;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>
/// A member's token file, which an operator keeps editing. A content is in force once two consecutive reads have returned it, and the
/// guest's token is revoked once two consecutive reads lack it or its role. One of any two reads has the clients' tokens.
/// </summary>
internal sealed class HttpTokenFile(Machine machine, string clients, Random random, GuestHistory guest)
{
    private const int Invalid = -1;
    private const int HalfWritten = -2;
    private const int Unreadable = -3;

    // The content is represented by the rank of the guest's role, or by one of the constants.
    private int _content;
    private int _lastRead;
    private int _inForce;
    private TokenFile? _file;

    public async Task<TokenFile> OpenAsync(IPlatform platform)
    {
        _content = _lastRead = _inForce = random.Next(HttpTokens.Roles.Length);
        guest.Begin(HttpTokens.Roles[_inForce]);
        return _file = await TokenFile.OpenAsync(
            platform, "tokens", _ => Task.FromResult(_file is null ? TextOf(_content) : Read()), Uninterrupted.Token);
    }

    private string Read()
    {
        int expected = TextOf(_inForce).Count('\n');
        if (_file!.Current.Count != expected)
        {
            machine.World.Fail(
                ViolationClass.Safety, "http.tokens-differ", $"{machine.Name} has {_file.Current.Count} tokens instead of {expected}");
        }

        guest.Keep();
        _content = random.Next(3) == 1 ? random.Next(Invalid, HttpTokens.Roles.Length) : _content;
        int read = random.Next(10) switch
        {
            1 when _lastRead >= Invalid => Unreadable,
            2 when _lastRead >= Invalid => HalfWritten,
            _ => _content,
        };
        int inForce = read == _lastRead ? Math.Max(read, 0) : Math.Max(read, _lastRead) >= _inForce ? _inForce : 0;
        if (inForce != _inForce)
        {
            _inForce = inForce;
            guest.Begin(HttpTokens.Roles[inForce]);
        }

        _lastRead = read;
        return TextOf(read);
    }

    private string TextOf(int content) => content switch
    {
        Unreadable => throw new IOException("the file is being replaced"),
        Invalid => $"{clients}guest read",
        HalfWritten => clients[..clients.IndexOf('\n', StringComparison.Ordinal)],
        0 => clients,
        _ => $"{clients}{HttpTokens.LineOf("guest", HttpTokens.Roles[content], HttpTokens.GuestToken)}\n",
    };
}
