using SimGraph.Http.Access;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Http;

/// <summary>
/// A member's token file, which an operator keeps editing. The tokens in force must be those of the last valid content that two consecutive
/// reads returned. Every such content includes the clients' tokens. The role of the guest's token is appended to
/// <paramref name="guestRoles"/> whenever it changes.
/// </summary>
internal sealed class HttpTokenFile(Machine machine, string clients, Random random, List<string> guestRoles)
{
    private const int Invalid = -1;
    private const int HalfWritten = -2;

    // The content is represented by the rank of the guest's role, or by one of the constants.
    private int _content;
    private int _lastRead;
    private int _inForce;
    private TokenFile? _file;

    public async Task<TokenFile> OpenAsync(IPlatform platform)
    {
        _content = _lastRead = _inForce = random.Next(HttpTokens.Roles.Length);
        guestRoles.Add(HttpTokens.Roles[_inForce]);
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

        _content = random.Next(3) == 1 ? random.Next(Invalid, HttpTokens.Roles.Length) : _content;
        int read = random.Next(10) switch
        {
            1 => throw new IOException("the file is being replaced"),
            2 when _lastRead != HalfWritten => HalfWritten,
            _ => _content,
        };
        if (read == _lastRead && read != Invalid && read != _inForce)
        {
            _inForce = read;
            guestRoles.Add(HttpTokens.Roles[read]);
        }

        _lastRead = read;
        return TextOf(read);
    }

    private string TextOf(int content) => content switch
    {
        Invalid => $"{clients}guest read",
        HalfWritten => clients[..clients.IndexOf('\n', StringComparison.Ordinal)],
        0 => clients,
        _ => $"{clients}{HttpTokens.LineOf("guest", HttpTokens.Roles[content], HttpTokens.GuestToken)}\n",
    };
}
