using Microsoft.EntityFrameworkCore;

namespace Club;

public sealed class ClubDb(DbContextOptions<ClubDb> options) : DbContext(options)
{
    public DbSet<Member> Members => Set<Member>();

    public DbSet<Team> Teams => Set<Team>();
}

public sealed class Member
{
    public int Id { get; set; }

    public required string Name { get; set; }

    public int Balance { get; set; } = 100;

    public bool HasRedeemed { get; set; }
}

[Index(nameof(Name), IsUnique = true)]
public sealed class Team
{
    public int Id { get; set; }

    public required string Name { get; set; }
}
