using System.Collections.Immutable;

namespace SimGraph.Http.Access;

/// <summary>One entry of the token file.</summary>
/// <param name="Owner">The name recorded in the audit log. An owner may have several tokens, for example during rotation.</param>
/// <param name="Role">The permissions that the token grants.</param>
/// <param name="Hash">SHA-256 of the token.</param>
internal sealed record AccessToken(string Owner, AccessRole Role, ImmutableArray<byte> Hash);
