using Microsoft.EntityFrameworkCore;

namespace Pantry;

internal sealed class PantryDb(DbContextOptions<PantryDb> options) : DbContext(options)
{
    public DbSet<Jar> Jars => Set<Jar>();

    internal sealed class Jar
    {
        public int Id { get; set; }

        public int Cookies { get; set; }
    }
}
