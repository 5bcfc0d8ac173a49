namespace SimGraph.Http.Access;

/// <summary>The token of a long-lived connection. It is looked up again only when the valid tokens have changed. Thread-safe.</summary>
internal sealed class PresentedToken(Func<AccessTokens> tokens, string token)
{
    private volatile Lookup? _last;

    /// <summary>Null while the token is not valid.</summary>
    public AccessToken? Current
    {
        get
        {
            AccessTokens valid = tokens();
            Lookup? last = _last;
            if (last?.Valid != valid)
            {
                _last = last = new Lookup(valid, valid.Find(token));
            }

            return last.Found;
        }
    }

    private sealed record Lookup(AccessTokens Valid, AccessToken? Found);
}
